<?xml version="1.0" encoding="UTF-8"?>
<!-- For macOS, too. -->
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/ASSEMBLY/2.2.0 https://maven.apache.org/xsd/assembly-2.2.0.xsd">
  <id>zip</id>
  <formats><format>zip</format></formats>
  <componentDescriptors><componentDescriptor>assembly/files.xml</componentDescriptor></componentDescriptors>
  <fileSets>
    <fileSet>
      <directory>commands/target/lib</directory>
      <outputDirectory>lib</outputDirectory>
      <includes><include>*-darwin-*.jar</include></includes>
      <fileMode>0644</fileMode>
    </fileSet>
  </fileSets>
</assembly>
