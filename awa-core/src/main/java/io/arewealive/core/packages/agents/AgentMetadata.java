package io.arewealive.core.packages.agents;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/** The XML document that an OCF agent prints for the action {@code meta-data}. */
final class AgentMetadata {
    private static final Duration DEFAULT_LIMIT = Duration.ofSeconds(20);
    private static final Pattern TIME = Pattern.compile("\\s*(\\d{1,7})\\s*(|s|sec|ms|msec|m|min|h|hr)\\s*");
    private static final Map<String, Pattern> TYPES = Map.of(
            "integer", Pattern.compile("-?\\d+"),
            "boolean", Pattern.compile("(?i)true|false|yes|no|on|off|0|1"));

    private final Element root;

    private AgentMetadata(Element root) {
        this.root = root;
    }

    static AgentMetadata parse(byte[] xml) throws IOException {
        try {
            DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultInstance();
            factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
            factory.setFeature("http://apache.org/xml/features/nonvalidating/load-external-dtd", false);
            DocumentBuilder builder = factory.newDocumentBuilder();
            builder.setErrorHandler(new DefaultHandler());
            return new AgentMetadata(
                    builder.parse(new ByteArrayInputStream(xml)).getDocumentElement());
        } catch (ParserConfigurationException | SAXException e) {
            throw new IOException("its metadata is not valid XML (" + e.getMessage() + "); repair the agent", e);
        }
    }

    Resource.Inspection inspect(Map<String, String> given) {
        Map<String, Element> known = new TreeMap<>();
        elements(root, "parameter").forEach(each -> known.put(each.getAttribute("name"), each));
        List<String> errors = new ArrayList<>();
        List<String> warnings = new ArrayList<>();
        given.keySet().stream()
                .filter(name -> !known.containsKey(name))
                .forEach(name -> errors.add("it has no parameter " + name + "; "
                        + (known.isEmpty() ? "remove it" : "use one of " + String.join(", ", known.keySet()))));
        known.forEach((name, parameter) -> {
            String value = given.getOrDefault(name, "");
            String type = content(parameter, "type");
            Pattern form = TYPES.get(type);
            if (value.isEmpty() && isRequired(parameter)) {
                errors.add("it needs the parameter " + name + "; add " + name + "=VALUE");
            } else if (!value.isEmpty() && form != null && !form.matcher(value).matches()) {
                // Only warn, because agents accept more values than they declare. For example, Filesystem accepts
                // force_unmount=safe.
                warnings.add("its parameter " + name + " is declared as " + type + "; check the value");
            }
        });
        Map<ResourceAction, Duration> limits = new EnumMap<>(ResourceAction.class);
        Stream.of(ResourceAction.values()).forEach(action -> limits.put(action, limit(action)));
        return new Resource.Inspection(limits, errors, warnings);
    }

    private static boolean isRequired(Element parameter) {
        return parameter.getAttribute("required").equals("1")
                && content(parameter, "default").isEmpty()
                && elements(parameter, "deprecated").findAny().isEmpty();
    }

    private static String content(Element parameter, String attribute) {
        return elements(parameter, "content")
                .findFirst()
                .map(each -> each.getAttribute(attribute))
                .orElse("");
    }

    /**
     * Returns the longest timeout that the agent recommends for an action. There may be several, because the monitor
     * action is listed once for each role and depth.
     */
    private Duration limit(ResourceAction action) {
        return elements(root, "action")
                .filter(each -> each.getAttribute("name").equals(action.word()))
                .map(each -> TIME.matcher(each.getAttribute("timeout")))
                .filter(Matcher::matches)
                .map(time -> Duration.of(Long.parseLong(time.group(1)), unit(time.group(2))))
                .filter(time -> time.toSeconds() > 0)
                .max(Comparator.naturalOrder())
                .orElse(DEFAULT_LIMIT);
    }

    private static ChronoUnit unit(String suffix) {
        return switch (suffix) {
            case "ms", "msec" -> ChronoUnit.MILLIS;
            case "m", "min" -> ChronoUnit.MINUTES;
            case "h", "hr" -> ChronoUnit.HOURS;
            default -> ChronoUnit.SECONDS;
        };
    }

    private static Stream<Element> elements(Element parent, String name) {
        NodeList all = parent.getElementsByTagName(name);
        return IntStream.range(0, all.getLength()).mapToObj(index -> (Element) all.item(index));
    }
}
