package io.rollcall.raft;

import org.apache.ratis.conf.Parameters;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;

/** Gives the engine the factory of Rollcall's transport. The engine loads this class by its name. */
final class MemberRpcType implements RpcType {
    @Override
    public String name() {
        return MemberRpcType.class.getName();
    }

    @Override
    public RpcFactory newFactory(Parameters parameters) {
        return parameters.getNonNull(name(), RpcFactory.class);
    }
}
