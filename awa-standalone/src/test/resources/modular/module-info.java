module com.example {
    requires io.arewealive.api;
    requires java.management;
}
