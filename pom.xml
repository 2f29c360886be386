<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.throughline</groupId>
  <artifactId>throughline</artifactId>
  <version>0.7.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <name>Throughline</name>
  <description>A write-through data grid: Hazelcast in front of sharded, synchronously replicated PostgreSQL.</description>

  <!-- In the order of docs/internals/architecture.md. Maven derives the order of the build from the dependencies. -->
  <modules>
    <!-- The product -->
    <module>grid-tls</module>
    <module>grid-core</module>
    <module>resilient-map</module>
    <module>mapstore</module>
    <module>grid-admin</module>
    <module>grid-member</module>
    <module>grid-client</module>
    <module>grid-locks</module>
    <module>clients/spring-boot</module>
    <module>clients/python</module>
    <module>local-postgres</module>
    <module>local-members</module>
    <module>grid-cli</module>

    <!-- The proof -->
    <module>torture</module>
    <module>conformance</module>
    <module>conformance/libraries</module>
    <module>bench</module>
    <module>bench/ignite</module>
    <module>bench/infinispan</module>
    <module>bench/micro</module>
    <module>bench/peers</module>
    <module>examples</module>

    <!-- The packaging -->
    <module>release/commands</module>
    <module>release/bom</module>
    <module>release</module>
    <module>docker/tests</module>
    <module>deploy/kubernetes</module>
  </modules>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <maven.compiler.failOnWarning>true</maven.compiler.failOnWarning>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-11-24T00:00:00Z</project.build.outputTimestamp>

    <hazelcast.version>5.7.0</hazelcast.version>
    <postgresql.version>42.7.15</postgresql.version>
    <checker-qual.version>4.5.0</checker-qual.version>
    <hikari.version>7.1.0</hikari.version>
    <flyway.version>13.15.0</flyway.version>
    <jackson.version>2.23.1</jackson.version>
    <micrometer.version>1.18.1</micrometer.version>
    <jcache.version>1.1.1</jcache.version>
    <uplot.version>1.6.30</uplot.version>
    <slf4j.version>2.0.20</slf4j.version>
    <logback.version>1.6.10</logback.version>
    <picocli.version>4.7.7</picocli.version>
    <caffeine.version>3.3.1</caffeine.version>
    <resilience4j.version>2.4.0</resilience4j.version>
    <hdrhistogram.version>2.2.2</hdrhistogram.version>
    <commons-compress.version>1.28.0</commons-compress.version>
    <commons-io.version>2.22.0</commons-io.version>
    <xz.version>1.13</xz.version>
    <bouncycastle.version>1.87</bouncycastle.version>
    <!-- The data folders of ./grid up are those of PostgreSQL 18. Each system has its newest build of that version. -->
    <postgres-binaries.version>18.7.0</postgres-binaries.version>
    <postgres-binaries.darwin.version>18.6.0</postgres-binaries.darwin.version>
    <jspecify.version>1.0.1</jspecify.version>
    <json-schema-validator.version>3.0.9</json-schema-validator.version>

    <junit.version>6.1.3</junit.version>
    <assertj.version>3.27.7</assertj.version>
    <awaitility.version>4.4.1</awaitility.version>
    <archunit.version>1.5.1</archunit.version>
    <testcontainers.version>2.0.5</testcontainers.version>

    <errorprone.version>2.54.0</errorprone.version>
    <nullaway.version>0.14.4</nullaway.version>

    <!-- Without it every CompletableFuture callback gets a thread of its own on two cores. -->
    <jvm.forkjoin>-Djava.util.concurrent.ForkJoinPool.common.parallelism=4</jvm.forkjoin>
    <!-- These JVMs live for minutes and mostly wait: compiling well costs more than it brings. -->
    <tests.compiler>-XX:TieredStopAtLevel=1</tests.compiler>
    <surefire.jvm>${jvm.forkjoin} --sun-misc-unsafe-memory-access=allow -Xmx1g -XX:+UseSerialGC ${tests.compiler} -Xmn256m</surefire.jvm>
    <!-- Test classes beside each other, each JVM with shards of its own: in most modules they wait more than they work. -->
    <tests.forks>1</tests.forks>
    <tests.timeout>15 m</tests.timeout>
    <!-- The default tier has the tests without a tag. The last profiles of this file choose other tiers. -->
    <tests.only/>
    <tests.without>slow,faults,soak,sabotage</tests.without>
    <!-- Tests that a script runs cannot have a tag. They belong to the slow tier. -->
    <tests.scripts.skip>true</tests.scripts.skip>
    <skipTests>false</skipTests>
    <!-- Only the libraries of docs/start/install.md are installed and deployed. They set this to false. -->
    <module.internal>true</module.internal>
    <!-- The jar whose sources and Javadoc a bundle is published with, without its extension. -->
    <bundle.documented>${project.build.directory}/${project.build.finalName}</bundle.documented>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>io.throughline</groupId><artifactId>grid-tls</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.throughline</groupId><artifactId>grid-locks</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.throughline</groupId><artifactId>grid-core</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.throughline</groupId><artifactId>resilient-map</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.throughline</groupId><artifactId>mapstore</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.throughline</groupId><artifactId>grid-admin</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.throughline</groupId><artifactId>local-postgres</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.throughline</groupId><artifactId>local-members</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.throughline</groupId><artifactId>grid-member</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.throughline</groupId><artifactId>grid-client</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.throughline</groupId><artifactId>throughline-spring-boot-starter</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.throughline</groupId><artifactId>grid-cli</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.throughline</groupId><artifactId>bench</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.throughline</groupId><artifactId>torture</artifactId><version>${project.version}</version></dependency>

      <dependency><groupId>com.hazelcast</groupId><artifactId>hazelcast</artifactId><version>${hazelcast.version}</version></dependency>
      <dependency><groupId>org.postgresql</groupId><artifactId>postgresql</artifactId><version>${postgresql.version}</version></dependency>
      <dependency><groupId>com.zaxxer</groupId><artifactId>HikariCP</artifactId><version>${hikari.version}</version></dependency>
      <dependency><groupId>org.flywaydb</groupId><artifactId>flyway-core</artifactId><version>${flyway.version}</version></dependency>
      <dependency><groupId>org.flywaydb</groupId><artifactId>flyway-database-postgresql</artifactId><version>${flyway.version}</version></dependency>
      <dependency><groupId>com.fasterxml.jackson</groupId><artifactId>jackson-bom</artifactId><version>${jackson.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>com.github.ben-manes.caffeine</groupId><artifactId>caffeine</artifactId><version>${caffeine.version}</version></dependency>
      <dependency><groupId>io.github.resilience4j</groupId><artifactId>resilience4j-circuitbreaker</artifactId><version>${resilience4j.version}</version></dependency>
      <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-core</artifactId><version>${micrometer.version}</version></dependency>
      <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-registry-prometheus</artifactId><version>${micrometer.version}</version></dependency>
      <dependency><groupId>org.webjars.npm</groupId><artifactId>uplot</artifactId><version>${uplot.version}</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><version>${logback.version}</version></dependency>
      <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId><version>${picocli.version}</version></dependency>
      <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId><version>${hdrhistogram.version}</version></dependency>
      <dependency><groupId>org.apache.commons</groupId><artifactId>commons-compress</artifactId><version>${commons-compress.version}</version></dependency>
      <dependency><groupId>commons-io</groupId><artifactId>commons-io</artifactId><version>${commons-io.version}</version></dependency>
      <dependency><groupId>org.tukaani</groupId><artifactId>xz</artifactId><version>${xz.version}</version></dependency>
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId><version>${bouncycastle.version}</version></dependency>
      <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><version>${jspecify.version}</version></dependency>

      <dependency><groupId>org.junit</groupId><artifactId>junit-bom</artifactId><version>${junit.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><version>${assertj.version}</version><scope>test</scope></dependency>
      <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><version>${awaitility.version}</version><scope>test</scope></dependency>
      <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit6</artifactId><version>${archunit.version}</version><scope>test</scope></dependency>
      <dependency><groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId><version>${json-schema-validator.version}</version><scope>test</scope></dependency>
      <dependency><groupId>org.testcontainers</groupId><artifactId>testcontainers</artifactId><version>${testcontainers.version}</version><scope>test</scope></dependency>
    </dependencies>
  </dependencyManagement>

  <!-- What every module has. -->
  <dependencies>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit6</artifactId></dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin><artifactId>maven-clean-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><artifactId>maven-resources-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><artifactId>maven-jar-plugin</artifactId><version>3.5.1</version></plugin>
        <plugin><artifactId>maven-install-plugin</artifactId><version>3.2.0</version><configuration><skip>${module.internal}</skip></configuration></plugin>
        <plugin><artifactId>maven-deploy-plugin</artifactId><version>3.2.0</version><configuration><skip>${module.internal}</skip></configuration></plugin>
        <plugin><artifactId>maven-dependency-plugin</artifactId><version>3.11.0</version></plugin>
        <plugin><artifactId>maven-failsafe-plugin</artifactId><version>3.7.0</version></plugin>
        <!-- What the bundles and the -all jar have in common. -->
        <plugin>
          <artifactId>maven-shade-plugin</artifactId>
          <version>3.6.2</version>
          <configuration>
            <createDependencyReducedPom>false</createDependencyReducedPom>
            <!-- Text that begins with a pattern is rewritten too. The last dot spares the bare names of packages, as in AllowedName. -->
            <relocations>
              <relocation><pattern>com.zaxxer.hikari.</pattern><shadedPattern>io.throughline.shaded.hikari.</shadedPattern></relocation>
              <relocation><pattern>com.github.benmanes.caffeine.</pattern><shadedPattern>io.throughline.shaded.caffeine.</shadedPattern></relocation>
              <relocation><pattern>org.postgresql.</pattern><shadedPattern>io.throughline.shaded.postgresql.</shadedPattern></relocation>
              <relocation><pattern>org.flywaydb.</pattern><shadedPattern>io.throughline.shaded.flywaydb.</shadedPattern></relocation>
              <relocation><pattern>com.fasterxml.jackson.</pattern><shadedPattern>io.throughline.shaded.jackson2.</shadedPattern></relocation>
              <relocation><pattern>tools.jackson.</pattern><shadedPattern>io.throughline.shaded.jackson3.</shadedPattern></relocation>
              <relocation><pattern>org.yaml.snakeyaml.</pattern><shadedPattern>io.throughline.shaded.snakeyaml.</shadedPattern></relocation>
              <relocation><pattern>io.github.resilience4j.</pattern><shadedPattern>io.throughline.shaded.resilience4j.</shadedPattern></relocation>
              <relocation><pattern>java.sql.DriverManager</pattern><shadedPattern>io.throughline.mapstore.bundle.PrivateDriverManager</shadedPattern></relocation>
              <!-- Every HikariConfig would read the application's file, which this system property names. -->
              <relocation><pattern>hikaricp.configurationFile</pattern><shadedPattern>io.throughline.shaded.hikari.configurationFile</shadedPattern></relocation>
            </relocations>
            <transformers><transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer"/></transformers>
            <filters>
              <filter>
                <artifact>*:*</artifact>
                <excludes>
                  <exclude>module-info.class</exclude>
                  <exclude>META-INF/versions/**</exclude>
                  <exclude>META-INF/*.SF</exclude>
                  <exclude>META-INF/*.RSA</exclude>
                  <exclude>META-INF/MANIFEST.MF</exclude>
                  <exclude>META-INF/services/java.sql.Driver</exclude>
                  <!-- These would overwrite each other. META-INF/third-party has them, in a folder for each library. -->
                  <exclude>*LICENSE*</exclude>
                  <exclude>META-INF/*LICENSE*</exclude>
                  <exclude>META-INF/NOTICE*</exclude>
                  <exclude>META-INF/README*</exclude>
                  <exclude>META-INF/licenses/**</exclude>
                  <exclude>COPYRIGHT*</exclude>
                </excludes>
              </filter>
            </filters>
          </configuration>
        </plugin>
        <plugin><artifactId>maven-assembly-plugin</artifactId><version>3.8.0</version></plugin>
        <plugin><groupId>org.codehaus.mojo</groupId><artifactId>exec-maven-plugin</artifactId><version>3.8.1</version></plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <!-- Some of the libraries name this file as their parent. -->
      <plugin>
        <artifactId>maven-install-plugin</artifactId>
        <executions><execution><id>parent</id><inherited>false</inherited><goals><goal>install</goal></goals><configuration><skip>false</skip></configuration></execution></executions>
      </plugin>
      <plugin>
        <artifactId>maven-deploy-plugin</artifactId>
        <executions><execution><id>parent</id><inherited>false</inherited><goals><goal>deploy</goal></goals><configuration><skip>false</skip></configuration></execution></executions>
      </plugin>
      <plugin>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.8.0</version>
        <executions>
          <execution>
            <id>versions</id>
            <goals><goal>enforce</goal></goals>
            <configuration>
              <rules>
                <requireJavaVersion><version>[25,)</version><message>Throughline needs a JDK 25 or newer.</message></requireJavaVersion>
                <requireMavenVersion><version>[3.10,)</version></requireMavenVersion>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- Several modules copy their dependencies into a folder that becomes a class path. Maven only adds to such a folder,
           so after a change of version the older jar would stay there, come first and be the one that runs. -->
      <plugin>
        <artifactId>maven-clean-plugin</artifactId>
        <executions>
          <execution>
            <id>jars-of-earlier-builds</id>
            <phase>prepare-package</phase>
            <goals><goal>clean</goal></goals>
            <configuration>
              <excludeDefaultDirectories>true</excludeDefaultDirectories>
              <filesets>
                <fileset>
                  <directory>${project.build.directory}</directory>
                  <includes>
                    <include>lib/*.jar</include>
                    <include>release/lib/*.jar</include>
                    <include>peer/*.jar</include>
                    <include>peers/*/*.jar</include>
                    <include>*-all.jar</include>
                  </includes>
                </fileset>
              </filesets>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
        <configuration>
          <parameters>true</parameters>
          <showWarnings>true</showWarnings>
          <compilerArgs>
            <arg>-Xlint:all,-processing,-serial,-options,-classfile</arg>
          </compilerArgs>
        </configuration>
      </plugin>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <version>3.12.0</version>
        <configuration>
          <java>
            <palantirJavaFormat><version>2.103.0</version></palantirJavaFormat>
            <removeUnusedImports/>
          </java>
          <upToDateChecking><enabled>true</enabled></upToDateChecking>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>3.7.0</version>
        <configuration>
          <argLine>${surefire.jvm}</argLine>
          <forkCount>${tests.forks}</forkCount>
          <groups>${tests.only}</groups>
          <excludedGroups>${tests.without}</excludedGroups>
          <trimStackTrace>false</trimStackTrace>
          <!-- A test's output stands in target/surefire-reports; the console shows the outcome. -->
          <redirectTestOutputToFile>true</redirectTestOutputToFile>
          <systemPropertyVariables>
            <hazelcast.phone.home.enabled>false</hazelcast.phone.home.enabled>
            <hazelcast.logging.type>slf4j</hazelcast.logging.type>
            <!-- A test that waits for ever fails instead. -->
            <junit.jupiter.execution.timeout.default>${tests.timeout}</junit.jupiter.execution.timeout.default>
            <!-- Our rules are about names of packages; else ArchUnit reads the JDK and every library that a class mentions. -->
            <archunit.resolveMissingDependenciesFromClassPath>false</archunit.resolveMissingDependenciesFromClassPath>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- Applications get a bundle in place of such a module's own jar: target/bundle, with src/bundle/pom.xml. The module's
         property bundle.contents says what is in it. This build goes on with the module's own jar, because the other modules
         are compiled against that (docs/internals/architecture.md#bundles). -->
    <profile>
      <id>bundle</id>
      <activation><file><exists>src/bundle/pom.xml</exists></file></activation>
      <properties>
        <bundle.jar>${project.build.directory}/bundle/${project.build.finalName}.jar</bundle.jar>
        <bundle.pom>${project.build.directory}/bundle/pom.xml</bundle.pom>
      </properties>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-resources-plugin</artifactId>
            <executions>
              <execution>
                <id>bundle</id>
                <phase>pre-integration-test</phase>
                <goals><goal>copy-resources</goal></goals>
                <configuration>
                  <resources><resource><directory>src/bundle</directory><filtering>true</filtering></resource></resources>
                  <outputDirectory>${project.build.directory}/bundle</outputDirectory>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <!-- This takes the notices of the shared libraries too, because the -all jar contains those. -->
          <plugin>
            <artifactId>maven-dependency-plugin</artifactId>
            <executions>
              <execution>
                <id>licenses</id>
                <phase>prepare-package</phase>
                <goals><goal>unpack-dependencies</goal></goals>
                <configuration>
                  <includeScope>runtime</includeScope>
                  <excludeGroupIds>io.throughline</excludeGroupIds>
                  <includes>**/*LICENSE*,**/NOTICE*,COPYRIGHT*</includes>
                  <useSubDirectoryPerArtifact>true</useSubDirectoryPerArtifact>
                  <overWriteReleases>true</overWriteReleases>
                  <outputDirectory>${project.build.outputDirectory}/META-INF/third-party</outputDirectory>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-shade-plugin</artifactId>
            <executions>
              <execution>
                <id>bundle</id>
                <!-- ./grid stops at the phase package, and needs no bundle. -->
                <phase>pre-integration-test</phase>
                <goals><goal>shade</goal></goals>
                <configuration>
                  <outputFile>${bundle.jar}</outputFile>
                  <artifactSet><includes>${bundle.contents}</includes></artifactSet>
                  <relocations combine.children="append">
                    <relocation><pattern>org.slf4j.LoggerFactory</pattern><shadedPattern>io.throughline.mapstore.bundle.OriginalLoggers</shadedPattern></relocation>
                  </relocations>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-install-plugin</artifactId>
            <executions>
              <execution><id>default-install</id><phase>none</phase></execution>
              <execution>
                <id>bundle</id>
                <phase>install</phase>
                <goals><goal>install-file</goal></goals>
                <configuration><file>${bundle.jar}</file><pomFile>${bundle.pom}</pomFile></configuration>
              </execution>
            </executions>
          </plugin>
          <!-- mvn deploy is given a repository as NAME::URL, but deploy-file wants the two apart. -->
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>build-helper-maven-plugin</artifactId>
            <version>3.9.1</version>
            <executions>
              <execution>
                <id>repository</id>
                <phase>install</phase>
                <goals><goal>regex-properties</goal></goals>
                <configuration>
                  <regexPropertySettings>
                    <setting><name>bundle.repository</name><value>repository ${altDeploymentRepository}</value><regex>^repository |::.*</regex><replacement/></setting>
                    <setting><name>bundle.url</name><value>repository ${altDeploymentRepository}</value><regex>^.*?::(default::)?</regex><replacement/><failIfNoMatch>false</failIfNoMatch></setting>
                  </regexPropertySettings>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-deploy-plugin</artifactId>
            <executions>
              <execution><id>default-deploy</id><phase>none</phase></execution>
              <execution>
                <id>bundle</id>
                <phase>deploy</phase>
                <goals><goal>deploy-file</goal></goals>
                <configuration>
                  <file>${bundle.jar}</file>
                  <pomFile>${bundle.pom}</pomFile>
                  <repositoryId>${bundle.repository}</repositoryId>
                  <url>${bundle.url}</url>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- Jars of sources and Javadoc beside each library's own. -->
    <profile>
      <id>libraries</id>
      <!-- The goals install-file and deploy-file read these for a bundle. -->
      <properties>
        <sources>${bundle.documented}-sources.jar</sources>
        <javadoc>${bundle.documented}-javadoc.jar</javadoc>
      </properties>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-source-plugin</artifactId>
            <version>3.5.0</version>
            <executions><execution><id>sources</id><goals><goal>jar-no-fork</goal></goals></execution></executions>
          </plugin>
          <plugin>
            <artifactId>maven-javadoc-plugin</artifactId>
            <version>3.12.0</version>
            <!-- Its checks want a sentence for each parameter. -->
            <configuration>
              <doclint>none</doclint>
              <quiet>true</quiet>
              <includeDependencySources>true</includeDependencySources>
              <dependencySourceIncludes><include>io.throughline:grid-core</include></dependencySourceIncludes>
            </configuration>
            <executions><execution><id>javadoc</id><goals><goal>jar</goal></goals></execution></executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- Error Prone, NullAway and the format. CI has it; it makes compiling take four times as long. -->
    <profile>
      <id>lint</id>
      <!-- .ci/check-warnings.py decides which warnings count. -->
      <properties>
        <maven.compiler.failOnWarning>false</maven.compiler.failOnWarning>
      </properties>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <compilerArgs combine.children="append">
                <arg>-Xmaxwarns</arg>
                <arg>10000</arg>
                <arg>-XDcompilePolicy=simple</arg>
                <arg>--should-stop=ifError=FLOW</arg>
                <arg>-XDaddTypeAnnotationsToSymbol=true</arg>
                <arg>-Xplugin:ErrorProne -XepDisableWarningsInGeneratedCode -XepExcludedPaths:.*/generated-sources/.* -Xep:NullAway:ERROR -XepOpt:NullAway:AnnotatedPackages=io.throughline -XepOpt:NullAway:JSpecifyMode=false -XepOpt:NullAway:HandleTestAssertionLibraries=true -Xep:MissingSummary:OFF -Xep:StringSplitter:OFF</arg>
              </compilerArgs>
              <annotationProcessorPaths>
                <path><groupId>com.google.errorprone</groupId><artifactId>error_prone_core</artifactId><version>${errorprone.version}</version></path>
                <path><groupId>com.uber.nullaway</groupId><artifactId>nullaway</artifactId><version>${nullaway.version}</version></path>
              </annotationProcessorPaths>
            </configuration>
          </plugin>
          <plugin>
            <groupId>com.diffplug.spotless</groupId>
            <artifactId>spotless-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>format</id>
                <phase>validate</phase>
                <goals><goal>check</goal></goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>

    <!-- A test that -Dtest names runs whatever its tag, unless one of the following profiles chooses a tier. -->
    <profile>
      <id>named-tests</id>
      <activation><property><name>test</name></property></activation>
      <properties>
        <tests.without/>
      </properties>
    </profile>
    <!-- Each tier leaves out the tags of the later ones, so every test is in exactly one tier. -->
    <profile>
      <id>slow</id>
      <properties>
        <tests.only>slow</tests.only>
        <tests.without>faults,soak,sabotage</tests.without>
        <tests.scripts.skip>${skipTests}</tests.scripts.skip>
      </properties>
    </profile>
    <profile>
      <id>faults</id>
      <properties>
        <tests.only>faults</tests.only>
        <tests.without>soak,sabotage</tests.without>
      </properties>
    </profile>
    <profile>
      <id>soak</id>
      <properties>
        <tests.only>soak,sabotage</tests.only>
        <tests.without/>
      </properties>
    </profile>
    <!-- The tiers that CI runs: default, slow and faults. -->
    <profile>
      <id>all</id>
      <properties>
        <tests.only/>
        <tests.without>soak,sabotage</tests.without>
        <tests.scripts.skip>${skipTests}</tests.scripts.skip>
      </properties>
    </profile>
  </profiles>
</project>
