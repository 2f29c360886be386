<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.throughline</groupId>
    <artifactId>throughline</artifactId>
    <version>0.7.0-SNAPSHOT</version>
  </parent>
  <artifactId>torture</artifactId>
  <name>Throughline torture</name>
  <description>Clients under real faults, and a checker of what they saw.</description>

  <properties>
    <!-- Searches of millions of states, for which the second compiler pays. -->
    <tests.compiler/>
  </properties>

  <dependencies>
    <dependency><groupId>io.throughline</groupId><artifactId>grid-cli</artifactId></dependency>
    <dependency><groupId>io.throughline</groupId><artifactId>resilient-map</artifactId></dependency>
    <!-- For sabotage, in tests only. -->
    <dependency><groupId>org.ow2.asm</groupId><artifactId>asm</artifactId><version>9.11.1</version><scope>test</scope></dependency>
  </dependencies>

  <profiles>
    <!-- The fixtures of other modules, which are not built where tests are left out (./grid). -->
    <profile>
      <id>fixture</id>
      <activation><property><name>!maven.test.skip</name></property></activation>
      <dependencies>
        <dependency><groupId>io.throughline</groupId><artifactId>local-postgres</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
        <dependency><groupId>io.throughline</groupId><artifactId>grid-cli</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
      </dependencies>
    </profile>
    <!-- A torture keeps the cores busy, so it and another module's tests would stretch each other's waits (.ci/test-modules.py). -->
    <profile>
      <id>faults</id>
      <properties>
        <tests.apart>*</tests.apart>
        <tests.compiler>-XX:TieredStopAtLevel=1</tests.compiler>
      </properties>
      <build>
        <plugins>
          <!-- NoFaultsTortureTest and the tortures of the soak keep the shipped 271 partitions. -->
          <plugin>
            <artifactId>maven-surefire-plugin</artifactId>
            <configuration>
              <systemPropertyVariables><throughline.torture.partitions>23</throughline.torture.partitions></systemPropertyVariables>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
