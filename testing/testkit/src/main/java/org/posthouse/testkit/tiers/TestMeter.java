package org.posthouse.testkit.tiers;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.DoubleSummaryStatistics;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;
import org.posthouse.testkit.HostSpeed;

/// With `-Dposthouse.costs`, writes what each test has cost to `costs.txt` among Surefire's reports. The CPU time is
/// that of the whole JVM and of the processes that it has started. JUnit finds this class as a service.
public final class TestMeter implements TestExecutionListener {
    /// Surefire sets this to its folder of reports, which no other JVM of tests has at the same time.
    private static final String REPORTS = "POSTHOUSE_TEST_REPORTS";

    private static final long SAMPLE_MILLIS = 300;

    private final TestCosts costs = new TestCosts();
    private final DoubleSummaryStatistics speed = new DoubleSummaryStatistics();
    private final StartedProcesses processes = new StartedProcesses(REPORTS + "=" + System.getenv(REPORTS));
    private Optional<ScheduledExecutorService> sampler = Optional.empty();
    private long chargedCpuNanos;
    private long chargedNanos;

    /// For JUnit.
    public TestMeter() {}

    @Override
    public synchronized void testPlanExecutionStarted(TestPlan plan) {
        if (Boolean.getBoolean("posthouse.costs")) {
            var thread = Executors.newSingleThreadScheduledExecutor(
                    Thread.ofPlatform().name("test-meter").daemon().factory());
            sampler = Optional.of(thread);
            sample();
            var _ = thread.scheduleWithFixedDelay(this::sample, SAMPLE_MILLIS, SAMPLE_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    @Override
    public synchronized void executionStarted(TestIdentifier test) {
        if (sampler.isPresent()) {
            charge(Duration.ZERO);
            test.getSource().flatMap(TierFilter::name).ifPresent(costs::begin);
        }
    }

    @Override
    public synchronized void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (sampler.isPresent()) {
            charge(Duration.ZERO);
            test.getSource().flatMap(TierFilter::name).ifPresent(costs::end);
        }
    }

    @Override
    public synchronized void testPlanExecutionFinished(TestPlan plan) {
        if (sampler.isPresent()) {
            sampler.get().shutdown();
            try {
                Path reports = Files.createDirectories(Path.of(System.getenv(REPORTS)));
                Files.writeString(reports.resolve(TestCosts.FILE), costs.lines(speed.getAverage()));
            } catch (IOException e) {
                throw new UncheckedIOException("cannot write the costs of the tests", e);
            }
        }
    }

    private synchronized void sample() {
        speed.accept(HostSpeed.measure(Duration.ZERO, ManagementFactory.getThreadMXBean()::getCurrentThreadCpuTime));
        charge(processes.usedSince());
    }

    private void charge(Duration ofProcesses) {
        long cpuNanos = ((OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean()).getProcessCpuTime();
        long nanos = System.nanoTime();
        costs.charge((cpuNanos - chargedCpuNanos + ofProcesses.toNanos()) / 1e9, (nanos - chargedNanos) / 1e9);
        chargedCpuNanos = cpuNanos;
        chargedNanos = nanos;
    }
}
