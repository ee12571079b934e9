<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>org.posthouse</groupId><artifactId>posthouse</artifactId><version>0.5.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>cli</artifactId>
  <!-- Three test classes run at a time, each with a cluster of its own. -->
  <properties><test.heap>-Xmx2g</test.heap></properties>
  <dependencies>
    <dependency><groupId>org.posthouse</groupId><artifactId>migration</artifactId></dependency>
    <dependency><groupId>org.posthouse</groupId><artifactId>formats</artifactId></dependency>
    <dependency><groupId>org.posthouse</groupId><artifactId>files</artifactId></dependency>
    <dependency><groupId>org.posthouse</groupId><artifactId>budget</artifactId></dependency>
    <dependency><groupId>org.posthouse</groupId><artifactId>wire</artifactId></dependency>
    <dependency><groupId>org.posthouse</groupId><artifactId>app</artifactId></dependency>
    <dependency><groupId>org.posthouse</groupId><artifactId>sieve</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>com.unboundid.product.scim2</groupId><artifactId>scim2-sdk-client</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.glassfish.jersey.connectors</groupId><artifactId>jersey-jnh-connector</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.posthouse</groupId><artifactId>testkit</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <systemPropertyVariables><posthouse.scram.iterations>4096</posthouse.scram.iterations></systemPropertyVariables>
        </configuration>
      </plugin>
      <!-- What the launcher starts: the modules' jars and their libraries, as one line, relative to the checkout. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <phase>package</phase>
            <goals><goal>copy-dependencies</goal><goal>build-classpath</goal></goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputFile>${project.build.directory}/libraries</outputFile>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
              <prefix>app/cli/target/lib</prefix>
            </configuration>
          </execution>
          <!-- For packaging/Components.java. -->
          <execution>
            <id>artifacts</id>
            <phase>package</phase>
            <goals><goal>list</goal></goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputFile>${project.build.directory}/artifacts</outputFile>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <phase>package</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target>
                <!-- The AOT cache leaves out signed classes, so every start would verify these signatures. -->
                <macrodef name="unsign">
                  <attribute name="library"/>
                  <attribute name="jar" default="${project.build.directory}/lib/@{library}-jdk18on-${bouncycastle.version}.jar"/>
                  <sequential>
                    <jar destfile="@{jar}.part" level="1">
                      <zipfileset src="@{jar}" excludes="META-INF/*.SF,META-INF/*.RSA,META-INF/*.DSA"/>
                      <manifest><attribute name="Multi-Release" value="true"/></manifest>
                    </jar>
                    <move file="@{jar}.part" tofile="@{jar}"/>
                  </sequential>
                </macrodef>
                <unsign library="bcprov"/>
                <unsign library="bcpkix"/>
                <unsign library="bctls"/>
                <unsign library="bcutil"/>
                <loadfile property="libraries" srcFile="${project.build.directory}/libraries"/>
                <echo file="${project.build.directory}/classpath" message="app/cli/target/${project.build.finalName}.jar:${libraries}"/>
              </target>
            </configuration>
          </execution>
          <!-- The heavy tests of bench and faults start some seventy processes: with the AOT cache, as users do. -->
          <execution>
            <id>rehearse</id>
            <phase>verify</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <skip>${test.skip-rehearsal}</skip>
              <target>
                <exec executable="${maven.multiModuleProjectDirectory}/posthouse" failonerror="true">
                  <env key="POSTHOUSE_NO_BUILD" value="rehearse"/>
                  <arg value="--version"/>
                </exec>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
