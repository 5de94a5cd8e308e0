package io.arewealive.standalone.control;

import javax.management.MBeanOperationInfo;
import javax.management.StandardMBean;

/** An MBean with an attribute, an operation that only returns information, and one that acts. */
public interface Probe {

    /** An attribute to read and write. */
    Object getThing();

    void setThing(Object thing);

    /** Only returns information. */
    String answer();

    /** Acts. */
    String act();

    /** The implementation. */
    final class Bean extends StandardMBean implements Probe {

        private Object thing = "nothing";

        Bean() {
            super(Probe.class, false);
        }

        @Override
        public Object getThing() {
            return thing;
        }

        @Override
        public void setThing(Object thing) {
            this.thing = thing;
        }

        @Override
        public String answer() {
            return "yes";
        }

        @Override
        public String act() {
            return "done";
        }

        @Override
        protected int getImpact(MBeanOperationInfo info) {
            return info.getName().equals("answer") ? MBeanOperationInfo.INFO : MBeanOperationInfo.ACTION;
        }
    }
}
