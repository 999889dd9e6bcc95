package io.rollcall.server.platform.network;

import java.net.InetAddress;

/** A range of IP addresses in CIDR notation. An IPv4 range contains no IPv6 address, and the reverse. */
record AddressRange(InetAddress network, int bits) {
    /** @throws IllegalArgumentException with a message that continues a sentence that begins with the text */
    static AddressRange parse(String text) {
        int slash = text.indexOf('/');
        String written = slash < 0 ? text : text.substring(0, slash);
        InetAddress network = IpLiteral.read(written)
                .orElseThrow(() -> new IllegalArgumentException("is not an IP address or a range such as 10.0.0.0/8"));
        int maxBits = network.getAddress().length * 8;
        if (maxBits == 32 && written.indexOf(':') >= 0) {
            throw new IllegalArgumentException("is IPv4 inside IPv6: write " + network.getHostAddress());
        }
        String length = slash < 0 ? String.valueOf(maxBits) : text.substring(slash + 1);
        if (!length.matches("[0-9]{1,3}") || Integer.parseInt(length) > maxBits) {
            throw new IllegalArgumentException("has no prefix length from 0 to " + maxBits + " after its slash");
        }
        AddressRange range = new AddressRange(network, Integer.parseInt(length));
        InetAddress first = range.first();
        if (!first.equals(network)) {
            throw new IllegalArgumentException("has bits set after its first " + length + ": write "
                    + first.getHostAddress() + "/" + length + " for the range, or the address without /" + length);
        }
        return range;
    }

    private InetAddress first() {
        byte[] bytes = network.getAddress();
        for (int bit = bits; bit < bytes.length * 8; bit++) {
            bytes[bit / 8] &= (byte) ~(0x80 >> bit % 8);
        }
        return IpLiteral.of(bytes);
    }

    boolean contains(InetAddress address) {
        return address.getAddress().length == network.getAddress().length
                && new AddressRange(address, bits).first().equals(network);
    }

    boolean isWithin(AddressRange outer) {
        return bits >= outer.bits && outer.contains(network);
    }

    @Override
    public String toString() {
        String address = network.getHostAddress();
        return bits == network.getAddress().length * 8 ? address : address + "/" + bits;
    }
}
