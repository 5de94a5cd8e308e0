module com.example {
    requires io.arewealive.api;
    requires org.apache.commons.configuration2;
}
