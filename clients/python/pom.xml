<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.throughline</groupId>
    <artifactId>throughline</artifactId>
    <version>0.7.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>python-client</artifactId>
  <packaging>pom</packaging>
  <name>Throughline Python client</name>
  <description>Runs the tests of clients/python with mvn verify -Pslow.</description>

  <dependencies>
    <!-- Not all that ./grid runs: these tests mostly wait, and do so while those of bench and torture work. -->
    <dependency><groupId>io.throughline</groupId><artifactId>grid-cli</artifactId></dependency>
    <dependency><groupId>io.throughline</groupId><artifactId>resilient-map</artifactId></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>lib</id>
            <phase>pre-integration-test</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <outputDirectory>${project.build.directory}/release/lib</outputDirectory>
              <includeScope>runtime</includeScope>
              <skip>${tests.scripts.skip}</skip>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>run-tests</id>
            <phase>integration-test</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <executable>${project.basedir}/run-tests</executable>
              <environmentVariables><GRID_BUILD>${project.build.directory}/release</GRID_BUILD></environmentVariables>
              <skip>${tests.scripts.skip}</skip>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
