<configuration>
  <appender name="out" class="ch.qos.logback.core.ConsoleAppender">
    <encoder><pattern>%d{HH:mm:ss.SSS} %-5level %logger{0} [%thread] %msg%n%ex{4}</pattern></encoder>
  </appender>
  <logger name="org.posthouse" level="INFO"/>
  <logger name="org.apache.ratis" level="ERROR"/>
  <root level="WARN"><appender-ref ref="out"/></root>
</configuration>
