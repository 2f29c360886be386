<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.throughline</groupId>
    <artifactId>throughline</artifactId>
    <version>0.4.0-SNAPSHOT</version>
  </parent>
  <artifactId>release</artifactId>
  <packaging>pom</packaging>
  <name>Throughline release</name>
  <description>What is unpacked on a machine without Maven: target/throughline-VERSION.tar.gz and .zip (docs/start/install.md).</description>

  <profiles>
    <!-- target/throughline_VERSION_all.deb, of the same files. -->
    <profile>
      <id>deb</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.vafer</groupId>
            <artifactId>jdeb</artifactId>
            <version>1.15</version>
            <executions>
              <execution>
                <id>deb</id>
                <phase>package</phase>
                <goals><goal>jdeb</goal></goals>
                <configuration>
                  <skipPOMs>false</skipPOMs>
                  <attach>false</attach>
                  <verbose>false</verbose>
                  <controlDir>${project.basedir}/debian</controlDir>
                  <deb>${project.build.directory}/throughline_[[version]]_all.deb</deb>
                  <dataSet>
                    <data>
                      <type>archive</type>
                      <src>${project.build.directory}/${project.build.finalName}.tar.gz</src>
                      <excludes>*/bin/*</excludes>
                      <mapper><type>perm</type><strip>1</strip><prefix>/opt/throughline</prefix></mapper>
                    </data>
                    <data>
                      <type>directory</type>
                      <src>${project.basedir}/bin</src>
                      <mapper><type>perm</type><prefix>/opt/throughline/bin</prefix><filemode>755</filemode></mapper>
                    </data>
                    <data>
                      <type>directory</type>
                      <src>${project.basedir}/systemd</src>
                      <includes>*.service</includes>
                      <mapper><type>perm</type><prefix>/lib/systemd/system</prefix></mapper>
                    </data>
                    <data><type>link</type><linkName>/usr/bin/grid</linkName><linkTarget>/opt/throughline/bin/grid</linkTarget></data>
                    <data><type>link</type><linkName>/usr/bin/grid-member</linkName><linkTarget>/opt/throughline/bin/grid-member</linkTarget></data>
                  </dataSet>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>

  <dependencies>
    <!-- Its target/lib is what is packed. -->
    <dependency><groupId>io.throughline</groupId><artifactId>commands</artifactId><version>${project.version}</version><type>pom</type><scope>provided</scope></dependency>
    <!-- This makes Maven build all libraries before the tests that use them. -->
    <dependency><groupId>io.throughline</groupId><artifactId>throughline-spring-boot-starter</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <finalName>throughline-${project.version}</finalName>
    <plugins>
      <plugin>
        <artifactId>maven-assembly-plugin</artifactId>
        <executions>
          <execution>
            <id>archives</id>
            <phase>package</phase>
            <goals><goal>single</goal></goals>
            <configuration>
              <descriptors>
                <descriptor>assembly/tar.xml</descriptor>
                <descriptor>assembly/zip.xml</descriptor>
              </descriptors>
              <appendAssemblyId>false</appendAssemblyId>
              <!-- mvn install would copy them beside the libraries. -->
              <attach>false</attach>
              <tarLongFileMode>posix</tarLongFileMode>
              <recompressZippedFiles>false</recompressZippedFiles>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>checksums</id>
            <phase>package</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <executable>sh</executable>
              <workingDirectory>${project.build.directory}</workingDirectory>
              <arguments>
                <argument>-c</argument>
                <!-- macOS has the latter only. -->
                <argument>sha256sum "$0".tar.gz "$0".zip || shasum -a 256 "$0".tar.gz "$0".zip</argument>
                <argument>${project.build.finalName}</argument>
              </arguments>
              <outputFile>${project.build.directory}/${project.build.finalName}.sha256</outputFile>
            </configuration>
          </execution>
          <execution>
            <id>test</id>
            <phase>integration-test</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <executable>${project.basedir}/test-release</executable>
              <arguments>
                <argument>${project.version}</argument>
                <argument>${settings.localRepository}</argument>
              </arguments>
              <skip>${tests.scripts.skip}</skip>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
