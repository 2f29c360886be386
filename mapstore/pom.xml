<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.throughline</groupId>
    <artifactId>throughline</artifactId>
    <version>0.7.0-SNAPSHOT</version>
  </parent>
  <artifactId>mapstore</artifactId>
  <name>Throughline MapStore</name>
  <description>The library: writes a Hazelcast map through to sharded PostgreSQL. Drop its jar into a Hazelcast 5.7 member.</description>

  <properties>
    <module.internal>false</module.internal>
    <bundle.contents>io.throughline:grid-core,org.postgresql,com.zaxxer,com.github.ben-manes.caffeine,com.fasterxml.jackson.core,com.fasterxml.jackson.dataformat,org.yaml,org.flywaydb</bundle.contents>
    <!-- These tests mostly wait, and have what they need in their own JVM. -->
    <tests.forks>4</tests.forks>
    <opentelemetry.version>1.69.1</opentelemetry.version>
    <asm.version>9.11.1</asm.version>
  </properties>

  <dependencies>
    <dependency><groupId>com.hazelcast</groupId><artifactId>hazelcast</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>io.throughline</groupId><artifactId>grid-core</artifactId></dependency>
    <dependency><groupId>io.throughline</groupId><artifactId>grid-tls</artifactId></dependency>
    <dependency><groupId>org.postgresql</groupId><artifactId>postgresql</artifactId></dependency>
    <!-- Annotations that the driver's classes carry; the compiler warns where it can't find them. -->
    <dependency><groupId>org.checkerframework</groupId><artifactId>checker-qual</artifactId><version>${checker-qual.version}</version><scope>provided</scope></dependency>
    <!-- Only for the programs in src/build, and for the tests that change Hazelcast's jar. -->
    <dependency><groupId>org.ow2.asm</groupId><artifactId>asm</artifactId><version>${asm.version}</version><scope>provided</scope></dependency>
    <dependency><groupId>com.zaxxer</groupId><artifactId>HikariCP</artifactId></dependency>
    <dependency><groupId>org.flywaydb</groupId><artifactId>flyway-core</artifactId></dependency>
    <dependency><groupId>org.flywaydb</groupId><artifactId>flyway-database-postgresql</artifactId></dependency>
    <dependency><groupId>com.github.ben-manes.caffeine</groupId><artifactId>caffeine</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-core</artifactId></dependency>
    <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-api</artifactId><version>${opentelemetry.version}</version></dependency>
    <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-sdk-testing</artifactId><version>${opentelemetry.version}</version><scope>test</scope></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.throughline</groupId><artifactId>local-postgres</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.throughline</groupId><artifactId>local-members</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.throughline</groupId><artifactId>resilient-map</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- Lists what our classes use of Hazelcast. A member checks the list against the Hazelcast that it starts on. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>hazelcast-links</id>
            <phase>process-classes</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <executable>${java.home}/bin/java</executable>
              <classpathScope>compile</classpathScope>
              <arguments>
                <argument>-XX:TieredStopAtLevel=1</argument>
                <argument>-classpath</argument>
                <classpath/>
                <argument>${project.basedir}/src/build/ListHazelcastLinks.java</argument>
                <argument>${project.build.outputDirectory}</argument>
                <argument>${hazelcast.version}</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- Members in a test's own JVM, for the tests of other modules. -->
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <id>fixture</id>
            <goals><goal>test-jar</goal></goals>
            <configuration>
              <includes>
                <include>example/shop/*</include>
                <include>io/throughline/mapstore/fixture/*</include>
                <include>io/throughline/mapstore/hazelcast/Partitions.class</include>
                <include>io/throughline/mapstore/hazelcast/SideBySide*</include>
              </includes>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- mapstore-…-all.jar: everything in one jar, under names of its own, to drop into a stock member. -->
      <plugin>
        <artifactId>maven-shade-plugin</artifactId>
        <executions>
          <execution>
            <id>all</id>
            <phase>package</phase>
            <goals><goal>shade</goal></goals>
            <configuration>
              <shadedArtifactAttached>true</shadedArtifactAttached>
              <shadedClassifierName>all</shadedClassifierName>
              <relocations combine.children="append">
                <relocation><pattern>io.micrometer.</pattern><shadedPattern>io.throughline.shaded.micrometer.</shadedPattern></relocation>
                <relocation><pattern>org.HdrHistogram.</pattern><shadedPattern>io.throughline.shaded.hdrhistogram.</shadedPattern></relocation>
              </relocations>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-install-plugin</artifactId>
        <executions>
          <execution>
            <id>all</id>
            <phase>install</phase>
            <goals><goal>install-file</goal></goals>
            <configuration>
              <file>${project.build.directory}/${project.build.finalName}-all.jar</file>
              <pomFile>${bundle.pom}</pomFile>
              <classifier>all</classifier>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-deploy-plugin</artifactId>
        <configuration>
          <files>${project.build.directory}/${project.build.finalName}-all.jar</files>
          <classifiers>all</classifiers>
          <types>jar</types>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- Some tests of the soak measure latencies, so no other test's members may take their processors. -->
    <profile>
      <id>soak</id>
      <properties>
        <tests.forks>1</tests.forks>
      </properties>
    </profile>
    <!-- local-postgres's fixture of hand-made servers, which is not built where tests are left out (./grid). -->
    <profile>
      <id>fixture</id>
      <activation><property><name>!maven.test.skip</name></property></activation>
      <dependencies>
        <dependency><groupId>io.throughline</groupId><artifactId>local-postgres</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
      </dependencies>
    </profile>
    <!-- Older versions of Hazelcast, for OtherHazelcastTest. -->
    <profile>
      <id>other-hazelcast</id>
      <activation><property><name>!maven.test.skip</name></property></activation>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-dependency-plugin</artifactId>
            <executions>
              <execution>
                <id>other-hazelcast</id>
                <phase>process-test-resources</phase>
                <goals><goal>copy</goal></goals>
                <configuration>
                  <artifactItems>
                    <artifactItem><groupId>com.hazelcast</groupId><artifactId>hazelcast</artifactId><version>5.5.0</version><outputDirectory>${project.build.directory}/other-hazelcast</outputDirectory></artifactItem>
                    <artifactItem><groupId>com.hazelcast</groupId><artifactId>hazelcast</artifactId><version>5.6.0</version><outputDirectory>${project.build.directory}/other-hazelcast</outputDirectory></artifactItem>
                  </artifactItems>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
