package io.rollcall.spring.balancing;

import jakarta.servlet.ReadListener;
import jakarta.servlet.ServletInputStream;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import java.io.IOException;
import java.lang.reflect.Proxy;
import org.springframework.util.ReflectionUtils;
import org.springframework.web.servlet.function.ServerRequest;

/** Notices whether a byte of a request's body was read. HTTP clients may read it on a thread of their own. */
final class WatchedBody {
    private final ServerRequest original;
    private volatile boolean read;

    WatchedBody(ServerRequest original) {
        this.original = original;
    }

    boolean isUnread() {
        return !read;
    }

    /** Returns the request with the watched body. A proxy, because Spring's versions differ in the other methods. */
    ServerRequest request() {
        HttpServletRequest watched = new HttpServletRequestWrapper(original.servletRequest()) {
            @Override
            public ServletInputStream getInputStream() throws IOException {
                return new Watched(super.getInputStream());
            }
        };
        return (ServerRequest) Proxy.newProxyInstance(
                ServerRequest.class.getClassLoader(),
                new Class<?>[] {ServerRequest.class},
                (proxy, method, arguments) -> method.getName().equals("servletRequest")
                        ? watched
                        : ReflectionUtils.invokeMethod(method, original, arguments));
    }

    private final class Watched extends ServletInputStream {
        private final ServletInputStream body;

        Watched(ServletInputStream body) {
            this.body = body;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        /** A read counts while it waits, because it would take bytes from the next attempt. */
        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
            boolean before = read;
            read = true;
            int count = body.read(buffer, offset, length);
            read = before || count >= 0;
            return count;
        }

        @Override
        public boolean isFinished() {
            return body.isFinished();
        }

        @Override
        public boolean isReady() {
            return body.isReady();
        }

        @Override
        public void setReadListener(ReadListener listener) {
            body.setReadListener(listener);
        }
    }
}
