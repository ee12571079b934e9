<!-- A node or front end logs from INFO on, a command only warns. ERROR: something does not work, and somebody has to look.
     WARN: it goes on, and somebody should look if that comes again. INFO: what happened. On standard error, but for sample
     clusters, whose processes have the file named by posthouse.log. -->
<configuration>
  <conversionRule conversionWord="failure" class="org.posthouse.app.FailureText"/>
  <conversionRule conversionWord="text" class="org.posthouse.app.MessageText"/>
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <appender name="FILE" class="ch.qos.logback.core.rolling.RollingFileAppender">
    <file>${posthouse.log:-/dev/null}</file>
    <rollingPolicy class="ch.qos.logback.core.rolling.FixedWindowRollingPolicy">
      <fileNamePattern>${posthouse.log:-/dev/null}.%i</fileNamePattern>
      <minIndex>1</minIndex>
      <maxIndex>3</maxIndex>
    </rollingPolicy>
    <triggeringPolicy class="ch.qos.logback.core.rolling.SizeBasedTriggeringPolicy">
      <maxFileSize>20MB</maxFileSize>
    </triggeringPolicy>
    <encoder class="org.posthouse.app.LogEncoder">
      <format>${POSTHOUSE_LOG_FORMAT:-text}</format>
      <pattern>%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %-5level %logger{0} - %text%failure</pattern>
    </encoder>
  </appender>
  <appender name="STDERR" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder class="org.posthouse.app.LogEncoder">
      <format>${POSTHOUSE_LOG_FORMAT:-text}</format>
      <pattern>%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %-5level %logger{0} - %text%failure</pattern>
    </encoder>
  </appender>
  <logger name="org.apache.ratis" level="${posthouse.log.ratis:-ERROR}"/>
  <root level="${posthouse.log.level:-WARN}">
    <appender-ref ref="${posthouse.log.to:-STDERR}"/>
  </root>
</configuration>
