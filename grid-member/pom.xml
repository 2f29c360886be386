<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.throughline</groupId>
    <artifactId>throughline</artifactId>
    <version>0.7.0-SNAPSHOT</version>
  </parent>
  <artifactId>grid-member</artifactId>
  <name>Throughline grid member</name>
  <description>The runnable member: configuration, health, metrics, ordered shutdown.</description>

  <properties>
    <!-- These tests mostly wait for members, and each JVM has a grid of its own. -->
    <tests.forks>2</tests.forks>
  </properties>

  <dependencies>
    <dependency><groupId>io.throughline</groupId><artifactId>mapstore</artifactId></dependency>
    <dependency><groupId>io.throughline</groupId><artifactId>grid-admin</artifactId></dependency>
    <dependency><groupId>com.hazelcast</groupId><artifactId>hazelcast</artifactId></dependency>
    <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-registry-prometheus</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId></dependency>
    <!-- Hazelcast links to JCache through its own class loader, so member-jars cannot supply it. It is optional, because Spring Boot
         would choose JCache in an application that inherits it. -->
    <dependency><groupId>javax.cache</groupId><artifactId>cache-api</artifactId><version>${jcache.version}</version><scope>runtime</scope><optional>true</optional></dependency>
    <!-- The charts of the console, which names the version in ConsolePages. -->
    <dependency><groupId>org.webjars.npm</groupId><artifactId>uplot</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>io.throughline</groupId><artifactId>resilient-map</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.throughline</groupId><artifactId>local-postgres</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.throughline</groupId><artifactId>local-members</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <finalName>grid-member</finalName>
    <resources>
      <resource><directory>src/main/resources</directory></resource>
      <!-- ./grid writes a grid's configuration from the same files that an operator edits. -->
      <resource>
        <directory>../config</directory>
        <targetPath>io/throughline/member/config</targetPath>
        <includes><include>hazelcast.yaml</include><include>hazelcast-client.yaml</include><include>throughline.yaml</include></includes>
      </resource>
    </resources>
    <plugins>
      <!-- For version and commit in its output; without git, or outside of a clone, the commit is unknown. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>commit</id>
            <phase>process-resources</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <executable>sh</executable>
              <arguments>
                <argument>-c</argument>
                <argument>{ git ls-files --error-unmatch pom.xml > /dev/null &amp;&amp; git describe --always --abbrev=10 --dirty --exclude '*'; } 2> /dev/null || echo commit unknown</argument>
              </arguments>
              <outputFile>${project.build.outputDirectory}/io/throughline/member/commit</outputFile>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- java -jar target/grid-member.jar: a thin jar and target/lib beside it, as class data sharing and a quick start
           want jars on a class path, and signed or multi-release jars stay as they are. -->
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <!-- The fixture of a whole grid, for grid-client's tests. -->
          <execution>
            <id>fixture</id>
            <goals><goal>test-jar</goal></goals>
            <configuration>
              <includes><include>io/throughline/member/*</include></includes>
              <archive>
                <manifest><addClasspath>false</addClasspath></manifest>
              </archive>
            </configuration>
          </execution>
        </executions>
        <configuration>
          <archive>
            <manifest>
              <mainClass>io.throughline.member.MemberCommand</mainClass>
              <addClasspath>true</addClasspath>
              <classpathPrefix>lib/</classpathPrefix>
              <addDefaultImplementationEntries>true</addDefaultImplementationEntries>
            </manifest>
            <manifestEntries>
              <!-- What Hazelcast asks for; the same set as in JvmFlags. -->
              <Add-Exports>java.base/jdk.internal.ref</Add-Exports>
              <Add-Opens>java.base/java.lang java.base/sun.nio.ch java.management/sun.management jdk.management/com.sun.management.internal</Add-Opens>
            </manifestEntries>
          </archive>
        </configuration>
      </plugin>
      <!-- PackagedJarIT runs the jar itself, so after it is made. -->
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <executions>
          <execution>
            <id>packaged</id>
            <phase>integration-test</phase>
            <goals><goal>test</goal></goals>
            <configuration><includes><include>**/*IT.java</include></includes></configuration>
          </execution>
        </executions>
      </plugin>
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
    <!-- The fixtures of other modules, which are not built where tests are left out (./grid). -->
    <profile>
      <id>fixture</id>
      <activation><property><name>!maven.test.skip</name></property></activation>
      <dependencies>
        <dependency><groupId>io.throughline</groupId><artifactId>local-postgres</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
        <dependency><groupId>io.throughline</groupId><artifactId>mapstore</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
      </dependencies>
    </profile>
    <!-- RollingUpgradeTest takes as long as the rest of this tier. In this order it starts first, and the rest runs beside it. -->
    <profile>
      <id>faults</id>
      <properties>
        <surefire.runOrder>alphabetical</surefire.runOrder>
      </properties>
    </profile>
  </profiles>
</project>
