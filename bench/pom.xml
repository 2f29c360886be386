<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.throughline</groupId>
    <artifactId>throughline</artifactId>
    <version>0.7.0-SNAPSHOT</version>
  </parent>
  <artifactId>bench</artifactId>
  <name>Throughline bench</name>
  <description>The load generator and its proof. Its commands are picked up by ./grid.</description>

  <dependencies>
    <dependency><groupId>io.throughline</groupId><artifactId>grid-cli</artifactId></dependency>
    <dependency><groupId>io.throughline</groupId><artifactId>resilient-map</artifactId></dependency>
    <!-- Annotations that the driver's classes carry; the compiler warns where it can't find them. -->
    <dependency><groupId>org.checkerframework</groupId><artifactId>checker-qual</artifactId><version>${checker-qual.version}</version><scope>provided</scope></dependency>
    <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId></dependency>
  </dependencies>

  <build>
    <finalName>bench</finalName>
    <plugins>
      <!-- The members that tests start live for seconds, too: compiling well costs more than it brings. -->
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <environmentVariables><JDK_JAVA_OPTIONS>-XX:TieredStopAtLevel=1</JDK_JAVA_OPTIONS></environmentVariables>
        </configuration>
      </plugin>
      <!-- What ./grid runs: this jar and target/lib. Jars only, so that class data sharing can be used. -->
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>lib</id>
            <phase>package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
              <includeScope>runtime</includeScope>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- local-postgres's test fixtures, which are not built where tests are left out (./grid). -->
    <profile>
      <id>fixture</id>
      <activation><property><name>!maven.test.skip</name></property></activation>
      <dependencies>
        <dependency><groupId>io.throughline</groupId><artifactId>local-postgres</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
