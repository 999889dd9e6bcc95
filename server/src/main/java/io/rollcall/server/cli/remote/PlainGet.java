package io.rollcall.server.cli.remote;

import io.rollcall.client.wire.TooLargeException;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpHeaders;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;

/**
 * A GET without TLS. {@code java.net.http} would set up TLS for it, which takes longer than the rest of a command. Writes
 * do not go this way, because {@link HttpURLConnection} repeats a request whose connection breaks.
 *
 * @param silence longest wait for the next bytes of the answer
 */
record PlainGet(URI uri, Optional<String> authorization, Duration connect, Duration silence, int mostBytes)
        implements Callable<RegistryHttp.Answer> {
    @Override
    public RegistryHttp.Answer call() throws IOException {
        HttpURLConnection http =
                (HttpURLConnection) URI.create(uri.toASCIIString()).toURL().openConnection(Proxy.NO_PROXY);
        http.setInstanceFollowRedirects(false);
        http.setConnectTimeout((int) connect.toMillis());
        http.setReadTimeout((int) silence.toMillis());
        // The default prefers HTML.
        http.setRequestProperty("Accept", "*/*");
        authorization.ifPresent(value -> http.setRequestProperty("Authorization", value));
        try {
            http.connect();
        } catch (SocketTimeoutException late) {
            throw new HttpConnectTimeoutException(late.getMessage());
        }
        int status = http.getResponseCode();
        if (status < 0) {
            throw new IOException("it does not speak HTTP");
        }
        Map<String, List<String>> headers = new HashMap<>();
        for (int i = 1; http.getHeaderField(i) != null; i++) {
            String name = http.getHeaderFieldKey(i);
            if (name != null && !name.isBlank()) {
                headers.putIfAbsent(name.strip().toLowerCase(Locale.ROOT), List.of(http.getHeaderField(i)));
            }
        }
        return new RegistryHttp.Answer(status, HttpHeaders.of(headers, (name, value) -> true), body(http, status));
    }

    private byte[] body(HttpURLConnection http, int status) throws IOException {
        long announced = http.getContentLengthLong();
        try (InputStream in = status < 400 ? http.getInputStream() : http.getErrorStream()) {
            byte[] body = in == null || announced > mostBytes ? new byte[0] : in.readNBytes(mostBytes + 1);
            if (Math.max(announced, body.length) > mostBytes) {
                throw new TooLargeException("the answer", mostBytes);
            }
            if (body.length < announced) {
                throw new IOException("it ends after " + body.length + " of " + announced + " bytes");
            }
            return body;
        }
    }
}
