<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>org.posthouse</groupId><artifactId>posthouse</artifactId><version>0.5.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>calendars</artifactId>
  <dependencies>
    <dependency><groupId>org.posthouse</groupId><artifactId>files</artifactId></dependency>
    <dependency><groupId>org.posthouse</groupId><artifactId>cluster</artifactId></dependency>
    <dependency><groupId>org.posthouse</groupId><artifactId>mail</artifactId></dependency>
    <dependency><groupId>org.posthouse</groupId><artifactId>clock</artifactId></dependency>
    <dependency><groupId>org.posthouse</groupId><artifactId>formats</artifactId></dependency>
    <dependency><groupId>org.posthouse</groupId><artifactId>budget</artifactId></dependency>
    <dependency><groupId>org.posthouse</groupId><artifactId>mailstore</artifactId></dependency>
    <dependency><groupId>org.mnode.ical4j</groupId><artifactId>ical4j</artifactId></dependency>
    <dependency><groupId>com.github.mangstadt</groupId><artifactId>vinnie</artifactId></dependency>
    <dependency><groupId>org.dmfs</groupId><artifactId>lib-recur</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.posthouse</groupId><artifactId>testkit</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
