package io.rollcall.server.protocol.consul;

import io.rollcall.server.registry.routing.Target;
import io.rollcall.server.registry.view.Endpoint;

/**
 * Turns the weights of an application into those of Consul, which are whole numbers from 1 to 65535. Whole weights stay
 * as they are, and fractions keep their ratio.
 *
 * @param hasWeight whether an instance that is up has a weight above 0
 */
record CatalogWeights(double factor, boolean hasWeight) {
    /** For a reader that needs no weight and no state. */
    static final CatalogWeights NONE = new CatalogWeights(1, false);

    private static final int GREATEST = 65_535;

    static CatalogWeights of(Iterable<Endpoint> endpoints) {
        double heaviest = 0;
        double factor = 1;
        for (Endpoint endpoint : endpoints) {
            Target target = new Target(endpoint);
            if (target.isUp()) {
                heaviest = Math.max(heaviest, target.weight());
                while (factor < 1e9 && !isWhole(target.weight() * factor)) {
                    factor *= 10;
                }
            }
        }
        return new CatalogWeights(Math.min(factor, GREATEST / heaviest), heaviest > 0);
    }

    private static boolean isWhole(double number) {
        return Math.abs(number - Math.rint(number)) <= 1e-9 * number;
    }

    int scale(double weight) {
        return (int) Math.max(1, Math.min(GREATEST, Math.round(weight * factor)));
    }

    /** Consul has no weight 0, so only a failing check keeps calls away from such an instance. */
    boolean getsCalls(Target target) {
        return target.isUp() && (target.weight() > 0 || !hasWeight);
    }
}
