package io.throughline.bench;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.hazelcast.core.DistributedObject;
import com.hazelcast.map.BaseMap;
import com.hazelcast.map.IMap;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import java.util.Set;

/** This test is here because this module sees the members, the client and the commands. The comparison makes its own grids. */
@AnalyzeClasses(
        packages = {
            "io.throughline.mapstore",
            "io.throughline.admin",
            "io.throughline.member",
            "io.throughline.client",
            "io.throughline.cli",
            "io.throughline.bench.load"
        },
        importOptions = {ImportOption.DoNotIncludeTests.class, EvictionCallsTest.NoTestJars.class})
final class EvictionCallsTest {

    private static final Set<String> MAPS =
            Set.of(IMap.class.getName(), BaseMap.class.getName(), DistributedObject.class.getName());
    private static final Set<String> DELETING = Set.of("evict", "evictAll", "destroy");

    static final class NoTestJars implements ImportOption {
        @Override
        public boolean includes(Location location) {
            return !location.contains("-tests.jar");
        }
    }

    @ArchTest
    static final ArchRule only_applications_evict_or_destroy_a_map = noClasses()
            .should()
            .accessTargetWhere(describe("a map is evicted or destroyed", EvictionCallsTest::deletesRows))
            .because("that deletes the rows of a plain map, whereas Evictor and Evictions only drop copies");

    private static boolean deletesRows(JavaAccess<?> access) {
        return MAPS.contains(access.getTargetOwner().getName()) && DELETING.contains(access.getName());
    }
}
