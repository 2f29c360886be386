package io.throughline.spring;

/** The application has a Hazelcast that can't be a member of the grid, and with which no client was tested. */
final class WrongHazelcastException extends RuntimeException {

    private final String needed;

    WrongHazelcastException(String found, String needed) {
        super("Hazelcast " + found + " is on the class path, and the grid needs " + needed + ".");
        this.needed = needed + ".0";
    }

    String wayOut() {
        return """
                Spring Boot's dependency management has chosen that version. Override it in your build.

                Maven, with spring-boot-starter-parent as the parent:
                    <properties><hazelcast.version>%1$s</hazelcast.version></properties>

                Maven, with spring-boot-dependencies imported as a BOM. The property has no effect there, so add to <dependencyManagement>:
                    <dependency><groupId>com.hazelcast</groupId><artifactId>hazelcast</artifactId><version>%1$s</version></dependency>

                Gradle, with the plugin io.spring.dependency-management (in Groovy, write ext instead of extra):
                    extra["hazelcast.version"] = "%1$s"

                Gradle, with Boot's BOM as an enforcedPlatform:
                    configurations.all { resolutionStrategy.force("com.hazelcast:hazelcast:%1$s") }\
                """.formatted(needed);
    }
}
