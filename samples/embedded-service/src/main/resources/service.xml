<!-- The settings of the service. AWA reads the element "awa", and environment variables such as AWA_SNMP_PORT override it. -->
<service>
  <awa>
    <cluster>orders</cluster>
    <snmp>
      <enabled>true</enabled>
      <bind>127.0.0.1</bind>
      <!-- Only for a sample on loopback. In production, use an SNMPv3 user, and keep its passwords out of this file. -->
      <v2c community="sample-community"/>
    </snmp>
  </awa>
</service>
