package io.throughline.mapstore.migration;

import java.io.IOException;
import java.net.URL;
import java.util.Collections;
import java.util.Enumeration;

/**
 * The class loader that Flyway searches, in which it finds only our scripts. It would otherwise load the application's classes in the package
 * {@code db.callback}, and run them with the rights of the grid's owner. No setting prevents that, not even {@code skipDefaultCallbacks}
 * (13.12, the constructor of {@code Flyway}).
 */
final class ScriptsLoader extends ClassLoader {

    static final String FOLDER = "io/throughline/sql/";

    static final ScriptsLoader INSTANCE = new ScriptsLoader();

    private ScriptsLoader() {
        super(ScriptsLoader.class.getClassLoader());
    }

    @Override
    public Enumeration<URL> getResources(String name) throws IOException {
        return name.startsWith(FOLDER) ? super.getResources(name) : Collections.emptyEnumeration();
    }
}
