package io.throughline.cli.movein;

import com.hazelcast.config.Config;
import com.hazelcast.config.MapConfig;
import java.io.IOException;
import java.io.StringReader;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;

/** The few settings of a source member that matter for a copy. Hazelcast's own parser would refuse another version's file, and follow imports. */
record SourceSettings(Config maps, boolean bigEndian) {

    /** @throws IllegalArgumentException if the text is not XML */
    static SourceSettings parse(String xml) {
        Element root = root(xml);
        Config maps = new Config();
        below(root, "map").filter(map -> root.isSameNode(map.getParentNode())).forEach(map -> {
            MapConfig config = new MapConfig(map.getAttribute("name"));
            config.getMapStoreConfig()
                    .setEnabled(below(map, "map-store")
                            .anyMatch(store -> store.getAttribute("enabled").equals("true")));
            maps.addMapConfig(config);
        });
        return new SourceSettings(
                maps, !has(root, "byte-order", "LITTLE_ENDIAN") && !has(root, "use-native-byte-order", "true"));
    }

    boolean hasStore(String map) {
        return maps.findMapConfig(map).getMapStoreConfig().isEnabled();
    }

    private static boolean has(Element root, String tag, String text) {
        return below(root, tag)
                .anyMatch(element -> element.getTextContent().strip().equals(text));
    }

    private static Stream<Element> below(Element parent, String tag) {
        NodeList found = parent.getElementsByTagName(tag);
        return IntStream.range(0, found.getLength()).mapToObj(index -> (Element) found.item(index));
    }

    private static Element root(String xml) {
        try {
            DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultInstance();
            factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
            return factory.newDocumentBuilder()
                    .parse(new InputSource(new StringReader(xml)))
                    .getDocumentElement();
        } catch (ParserConfigurationException | SAXException | IOException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }
}
