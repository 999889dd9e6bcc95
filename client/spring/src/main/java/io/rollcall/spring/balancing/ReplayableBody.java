package io.rollcall.spring.balancing;

import jakarta.servlet.ReadListener;
import jakarta.servlet.ServletInputStream;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.springframework.util.ReflectionUtils;
import org.springframework.web.servlet.function.ServerRequest;

/**
 * The body of a request, which each attempt reads from its start. Some HTTP clients read it before they connect, so the
 * bytes that were read are kept, up to a limit. Thread-safe: the thread of a failed attempt may still read.
 */
final class ReplayableBody {
    static final int MOST_BYTES = 64 * 1024;

    private final ServerRequest original;
    private final Lock lock = new ReentrantLock();
    /** Guarded by the lock. */
    private byte[] kept = new byte[0];

    private volatile long bytesRead;

    ReplayableBody(ServerRequest original) {
        this.original = original;
    }

    boolean canReplay() {
        return bytesRead <= MOST_BYTES;
    }

    /** Returns the request for one attempt. A proxy, because Spring's versions differ in the other methods. */
    ServerRequest request() {
        HttpServletRequest attempt = new Attempt();
        return (ServerRequest) Proxy.newProxyInstance(
                ServerRequest.class.getClassLoader(),
                new Class<?>[] {ServerRequest.class},
                (proxy, method, arguments) -> method.getName().equals("servletRequest")
                        ? attempt
                        : ReflectionUtils.invokeMethod(method, original, arguments));
    }

    private int read(ServletInputStream source, long position, byte[] buffer, int offset, int length)
            throws IOException {
        lock.lock();
        try {
            long before = bytesRead;
            if (position < before) {
                if (!canReplay()) {
                    throw new IOException("an earlier attempt has read more than " + MOST_BYTES + " bytes of the body");
                }
                int count = (int) Math.min(length, before - position);
                System.arraycopy(kept, (int) position, buffer, offset, count);
                return count;
            }
            int count = source.read(buffer, offset, length);
            if (count > 0) {
                bytesRead = before + count;
                keep(buffer, offset, count);
            }
            return count;
        } finally {
            lock.unlock();
        }
    }

    private void keep(byte[] buffer, int offset, int count) {
        if (canReplay()) {
            int end = (int) bytesRead;
            if (end > kept.length) {
                kept = Arrays.copyOf(kept, Math.min(MOST_BYTES, Math.max(end, 2 * kept.length)));
            }
            System.arraycopy(buffer, offset, kept, end - count, count);
        }
    }

    private final class Attempt extends HttpServletRequestWrapper {
        private volatile long position;

        Attempt() {
            super(original.servletRequest());
        }

        @Override
        public ServletInputStream getInputStream() throws IOException {
            ServletInputStream source = super.getInputStream();
            return new ServletInputStream() {
                @Override
                public int read() throws IOException {
                    byte[] one = new byte[1];
                    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
                }

                @Override
                public int read(byte[] buffer, int offset, int length) throws IOException {
                    long from = position;
                    int count = ReplayableBody.this.read(source, from, buffer, offset, length);
                    position = from + Math.max(0, count);
                    return count;
                }

                @Override
                public boolean isFinished() {
                    lock.lock();
                    try {
                        return position == bytesRead && source.isFinished();
                    } finally {
                        lock.unlock();
                    }
                }

                @Override
                public boolean isReady() {
                    return position < bytesRead || source.isReady();
                }

                @Override
                public void setReadListener(ReadListener listener) {
                    source.setReadListener(listener);
                }
            };
        }
    }
}
