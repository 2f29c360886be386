<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.throughline</groupId>
    <artifactId>throughline</artifactId>
    <version>0.7.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <!-- This is a module of its own, because the libraries and Hazelcast's test jar each register serializers in every member of the JVM. -->
  <artifactId>conformance-libraries</artifactId>
  <name>Throughline conformance: libraries</name>
  <description>Runs public libraries against a drop-in grid, and against stock members as the control.</description>

  <dependencies>
    <dependency><groupId>io.throughline</groupId><artifactId>mapstore</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.throughline</groupId><artifactId>local-postgres</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.throughline</groupId><artifactId>local-members</artifactId><scope>test</scope></dependency>
    <!-- The test runs grid-member.jar, which must be built first, and must stay off the embedded members' class path. -->
    <dependency>
      <groupId>io.throughline</groupId><artifactId>grid-member</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <!-- SpringApplicationsIT builds applications against the starter and its bundles, which must be built first too. -->
    <dependency>
      <groupId>io.throughline</groupId><artifactId>throughline-spring-boot-starter</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>com.hazelcast</groupId><artifactId>hazelcast</artifactId><scope>test</scope></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>test</scope></dependency>

    <!-- docs/guides/drop-in.md#libraries names these versions. -->
    <dependency><groupId>org.hibernate.orm</groupId><artifactId>hibernate-core</artifactId><version>6.6.53.Final</version><scope>test</scope></dependency>
    <dependency><groupId>com.hazelcast</groupId><artifactId>hazelcast-hibernate53</artifactId><version>5.2.0</version><scope>test</scope></dependency>
    <dependency><groupId>com.hazelcast</groupId><artifactId>hazelcast-spring</artifactId><version>${hazelcast.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.springframework.session</groupId><artifactId>spring-session-hazelcast</artifactId><version>3.5.7</version><scope>test</scope></dependency>
    <dependency><groupId>com.bucket4j</groupId><artifactId>bucket4j_jdk17-hazelcast</artifactId><version>8.17.0</version><scope>test</scope></dependency>
    <dependency><groupId>javax.cache</groupId><artifactId>cache-api</artifactId><version>${jcache.version}</version><scope>test</scope></dependency>
    <dependency><groupId>net.javacrumbs.shedlock</groupId><artifactId>shedlock-provider-hazelcast4</artifactId><version>4.36.0</version><scope>test</scope></dependency>
    <dependency><groupId>org.mybatis</groupId><artifactId>mybatis</artifactId><version>3.6.0</version><scope>test</scope></dependency>
    <dependency><groupId>org.mybatis.caches</groupId><artifactId>mybatis-hazelcast</artifactId><version>1.3.1</version><scope>test</scope></dependency>
    <dependency><groupId>io.vertx</groupId><artifactId>vertx-hazelcast</artifactId><version>5.2.5</version><scope>test</scope></dependency>
    <dependency>
      <groupId>com.hazelcast</groupId><artifactId>hazelcast-sql</artifactId><version>${hazelcast.version}</version><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <!-- Spring names an older version for some parts of Micrometer. -->
    <dependency>
      <groupId>org.springframework</groupId><artifactId>spring-context</artifactId><version>6.2.19</version><scope>test</scope>
      <exclusions><exclusion><groupId>io.micrometer</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>com.hazelcast</groupId><artifactId>hazelcast-wm</artifactId><version>5.0</version><scope>test</scope>
      <exclusions><exclusion><groupId>org.apache.logging.log4j</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <!-- hazelcast-wm 5.0 uses javax.servlet, which Tomcat 10 no longer has. -->
    <dependency><groupId>org.apache.tomcat.embed</groupId><artifactId>tomcat-embed-core</artifactId><version>9.0.83</version><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- This jar is only put into member-jars. On the class path, it would become a part of the embedded members. -->
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>add-ons</id>
            <phase>pre-integration-test</phase>
            <goals><goal>copy</goal></goals>
            <configuration>
              <outputDirectory>${project.build.directory}/add-ons</outputDirectory>
              <stripVersion>true</stripVersion>
              <artifactItems>
                <artifactItem><groupId>com.hazelcast</groupId><artifactId>hazelcast-sql</artifactId><version>${hazelcast.version}</version></artifactItem>
              </artifactItems>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <executions>
          <!-- With -Dtest, this execution would run the test a second time. -->
          <execution><id>default-test</id><phase>none</phase></execution>
          <execution>
            <id>packaged</id>
            <phase>integration-test</phase>
            <goals><goal>test</goal></goals>
            <configuration>
              <includes><include>**/*IT.java</include></includes>
              <systemPropertyVariables><throughline.version>${project.version}</throughline.version></systemPropertyVariables>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- local-postgres's fixture of hand-made servers, which is not built where tests are left out (./grid). -->
    <profile>
      <id>fixture</id>
      <activation><property><name>!maven.test.skip</name></property></activation>
      <dependencies>
        <dependency><groupId>io.throughline</groupId><artifactId>local-postgres</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
