# Turns the Java examples of Markdown pages into source files below "directory", with one Java package for each page.
# An example is a complete class, members of a class, or statements. Statements may use the variables of earlier examples on their page.

BEGIN {
  count = split("java.io.* java.net.URI java.nio.file.* java.time.* java.util.* java.util.concurrent.* java.util.function.* " \
    "javax.management.* javax.management.remote.* javax.rmi.ssl.* io.arewealive.* io.arewealive.command.* io.arewealive.event.* " \
    "io.arewealive.failover.* io.arewealive.heartbeat.* io.arewealive.jmx.* io.arewealive.junit.* io.arewealive.kv.* io.arewealive.part.* " \
    "io.arewealive.samples.drivers.* io.arewealive.shedlock.* io.arewealive.spring.* io.arewealive.test.* " \
    "net.javacrumbs.shedlock.core.LockProvider org.apache.commons.configuration2.* org.apache.commons.configuration2.io.FileHandler " \
    "org.junit.jupiter.api.Test org.junit.jupiter.api.extension.RegisterExtension org.springframework.beans.factory.ObjectProvider " \
    "org.springframework.context.annotation.Bean org.springframework.context.annotation.Profile", names, " ")
  for (i = 1; i <= count; i++) imports = imports "import " names[i] ";\n"
  imports = imports "import static org.junit.jupiter.api.Assertions.*;\n"
  context = "Awa awa; javax.sql.DataSource dataSource; String id, password, secret;\n"
}

FNR == 1 {
  finish_page()
  page = FILENAME
  sub(/^.*\/release\//, "", page)
  gsub(/[^A-Za-z0-9]/, "_", page)
}

/^ *```java$/ { inside = 1; example = ""; next }
inside && /^ *```$/ { inside = 0; finish_example() }
inside { example = example $0 "\n" }
END { finish_page() }

function finish_example(   name) {
  # The build does not depend on these libraries.
  if (example ~ /import (io\.quarkus|io\.micronaut|org\.springframework\.jdbc)\./) return
  if (match(example, /(^|\n)(public )?class [A-Za-z]+/)) {
    name = substr(example, RSTART, RLENGTH)
    sub(/^.*class /, "", name)
    sub(/^package [^\n]*/, "", example)
    write(name, example)
  } else if (example ~ /(^|\n)@/) {
    members = members example
  } else {
    statements = statements example
  }
}

function finish_page() {
  if (members statements != "") write("Examples", imports "class Examples {\n" context members "void run() throws Exception {\n" statements "}\n}")
  members = statements = ""
}

function write(name, source,   file) {
  system("mkdir -p " directory "/" page)
  file = directory "/" page "/" name ".java"
  print "package " page ";\n" source >file
  close(file)
}
