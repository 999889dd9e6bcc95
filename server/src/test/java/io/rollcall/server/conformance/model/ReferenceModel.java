package io.rollcall.server.conformance.model;

import static io.rollcall.server.conformance.model.Deviation.BAD_QUERY_REFUSED;
import static io.rollcall.server.conformance.model.Deviation.CANCEL_OF_UNKNOWN_CLEARS_NOTHING;
import static io.rollcall.server.conformance.model.Deviation.ENTITY_OF_THE_END;
import static io.rollcall.server.conformance.model.Deviation.LATER_DOWN_STAYS;
import static io.rollcall.server.conformance.model.Deviation.LEARNED_OVERRIDE_SHOWS_AT_ONCE;
import static io.rollcall.server.conformance.model.Deviation.NEGATIVE_DIRTY_REFUSED;
import static io.rollcall.server.conformance.model.Deviation.NESTED_FIELDS_SKIPPED;
import static io.rollcall.server.conformance.model.Deviation.OVERRIDE_PER_INSTANCE;
import static io.rollcall.server.conformance.model.Deviation.PORT_RANGE_CHECKED;
import static io.rollcall.server.conformance.model.Deviation.STATUS_IN_ANY_CASE;
import static io.rollcall.server.conformance.model.Deviation.UNCHANGED_REGISTRATION_RENEWS;
import static io.rollcall.server.conformance.model.Deviation.UNKNOWN_OVERRIDE_IGNORED;
import static io.rollcall.server.conformance.model.ModelInstance.UNKNOWN;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Models the writes of the reference with a few maps; {@link ModelViews} models the reads. The model cannot predict
 * timestamps that the server assigns. It takes them from the server once and expects them to stay the same.
 */
final class ReferenceModel {

    private final Deviations deviations;
    private final SortedMap<String, SortedMap<String, ModelInstance>> registry = new TreeMap<>();
    private final Map<String, String> overrides = new TreeMap<>();
    private final ModelViews views;

    ReferenceModel(Deviations deviations) {
        this.deviations = deviations;
        this.views = new ModelViews(registry, deviations);
    }

    ModelViews views() {
        return views;
    }

    @Nullable
    ModelInstance find(String app, String id) {
        SortedMap<String, ModelInstance> instances = registry.get(app.toUpperCase(Locale.ROOT));
        return instances == null ? null : instances.get(id);
    }

    /**
     * Applies a write and returns the expected answer.
     *
     * @param assignedDirty the lastDirtyTimestamp that the server assigned to a registration without one
     */
    Prediction apply(RandomWrite operation, long assignedDirty) {
        if (operation instanceof RandomWrite.Register register) {
            return register(register, assignedDirty);
        } else if (operation instanceof RandomWrite.Heartbeat heartbeat) {
            return heartbeat(heartbeat);
        } else if (operation instanceof RandomWrite.Cancel cancel) {
            return cancel(cancel);
        } else if (operation instanceof RandomWrite.ChangeStatus change) {
            return change.removes() ? deleteStatus(change) : putStatus(change);
        } else if (operation instanceof RandomWrite.PutMetadata put) {
            return putMetadata(put);
        }
        List<Prediction> items = new ArrayList<>();
        ((RandomWrite.Batch) operation).items().forEach(item -> items.add(apply(item, assignedDirty)));
        // The reference writes the reply at the end of the batch, from its live objects.
        items.replaceAll(this::withEntity);
        return Prediction.batch(items);
    }

    private Prediction withEntity(Prediction item) {
        ModelInstance then = item.live();
        ModelInstance now = then == null ? null : find(then.app, then.id);
        Prediction ofReference = item.withEntityOfNow();
        return now == then || !deviations.apply(ENTITY_OF_THE_END) ? ofReference : item.withEntityOf(now);
    }

    private Prediction register(RandomWrite.Register operation, long assignedDirty) {
        int status = validate(operation.draft());
        if (status == 204) {
            Long stated = operation.draft().sentDirty();
            boolean anyCase =
                    operation.xml() || (hasSmallLetters(operation.draft()) && deviations.apply(STATUS_IN_ANY_CASE));
            ModelInstance incoming =
                    new ModelInstance(operation.draft(), stated == null ? assignedDirty : stated, anyCase);
            ModelInstance existing = find(incoming.app, incoming.id);
            store(incoming, operation.way().replicated(), existing == null ? new TreeMap<>() : existing.content());
        }
        // In a batch, every registration is answered 200, even a rejected one.
        return Prediction.status(operation.way() == RandomWrite.Way.BATCH ? 200 : status);
    }

    private static boolean hasSmallLetters(Draft draft) {
        return !draft.status().equals(draft.status().toUpperCase(Locale.ROOT));
    }

    private int validate(Draft draft) {
        return switch (draft.fault()) {
            case NONE, NESTED_LAST_FIELD -> 204;
            case PLAIN_TEXT -> 415;
            case NESTED_FIELD -> deviations.apply(NESTED_FIELDS_SKIPPED) ? 204 : 400;
            case NEGATIVE_DIRTY -> deviations.apply(NEGATIVE_DIRTY_REFUSED) ? 400 : 204;
            case PORT_OUT_OF_RANGE -> deviations.apply(PORT_RANGE_CHECKED) ? 400 : 204;
            default -> 400;
        };
    }

    private void store(ModelInstance incoming, boolean replicated, SortedMap<String, String> before) {
        ModelInstance existing = find(incoming.app, incoming.id);
        // With equal timestamps, the incoming registration wins.
        ModelInstance payload = existing != null && existing.dirty > incoming.dirty ? existing : incoming;
        if (!payload.override.equals(UNKNOWN) && overrideOf(payload) == null) {
            overrides.put(overrideKey(payload.app, payload.id), payload.override);
        }
        String stored = overrideOf(payload);
        if (stored != null) {
            payload.override = stored;
        }
        String ownStatus = payload.status;
        payload.status = chain(payload, existing, replicated);
        if (payload != existing) {
            payload.stated = stored == null ? payload.status : ownStatus;
        }
        if (payload.content().equals(before) && deviations.apply(UNCHANGED_REGISTRATION_RENEWS)) {
            return;
        }
        registry.computeIfAbsent(payload.app, app -> new TreeMap<>()).put(payload.id, payload);
        changed(payload, "ADDED");
    }

    /** Returns the effective status: the first rule that matches. */
    private String chain(ModelInstance instance, @Nullable ModelInstance existing, boolean replicated) {
        if (!serves(instance.status)) {
            return instance.status;
        }
        String override = overrideOf(instance);
        if (override != null) {
            return override;
        }
        if (!replicated && existing != null && serves(existing.status)) {
            return existing.status;
        }
        return instance.status;
    }

    private static boolean serves(String status) {
        return status.equals("UP") || status.equals("OUT_OF_SERVICE");
    }

    private Prediction heartbeat(RandomWrite.Heartbeat operation) {
        ModelInstance instance = find(operation.app(), operation.id());
        String override = operation.override();
        boolean badOverride = override != null && !ModelInstance.isStatus(override);
        if (instance == null) {
            return unchanged(404, isBad(operation.dirty()));
        }
        String status = chain(instance, instance, operation.way().replicated());
        if (status.equals(UNKNOWN)) {
            return unchanged(404, isBad(operation.dirty()));
        }
        if (isBad(operation.dirty()) && deviations.apply(BAD_QUERY_REFUSED)) {
            return Prediction.status(400);
        }
        // The reference does not invalidate its cache or add to the delta for a status that changes here.
        instance.status = status;
        return compareDirty(operation, instance, badOverride);
    }

    /** The answer to a write without an effect. The server may notice a bad query first. */
    private Prediction unchanged(int status, boolean badQuery) {
        return badQuery && deviations.on(BAD_QUERY_REFUSED)
                ? Prediction.status(status, 400)
                : Prediction.status(status);
    }

    private Prediction compareDirty(RandomWrite.Heartbeat operation, ModelInstance instance, boolean badOverride) {
        String sent = operation.dirty();
        if (sent == null) {
            return Prediction.status(200);
        }
        if (isBad(sent)) {
            return Prediction.status(500);
        }
        long dirty = Long.parseLong(sent);
        boolean replicated = operation.way().replicated();
        String override = operation.override();
        if (dirty > instance.dirty) {
            if (replicated && badOverride) {
                return Prediction.status(deviations.apply(UNKNOWN_OVERRIDE_IGNORED) ? 404 : 500);
            }
            if (replicated && override != null && !override.equals(UNKNOWN)) {
                learn(instance, override);
            }
            return Prediction.status(404);
        }
        return dirty < instance.dirty && replicated ? Prediction.conflict(instance) : Prediction.status(200);
    }

    private void learn(ModelInstance instance, String override) {
        if (override.equals(overrideOf(instance))) {
            return;
        }
        overrides.put(overrideKey(instance.app, instance.id), override);
        instance.override = override;
        instance.stated = serves(instance.status) ? instance.stated : instance.status;
        if (deviations.apply(LEARNED_OVERRIDE_SHOWS_AT_ONCE)) {
            instance.status = chain(instance, instance, true);
            changed(instance, "MODIFIED");
        }
    }

    private Prediction putStatus(RandomWrite.ChangeStatus operation) {
        ModelInstance instance = find(operation.app(), operation.id());
        String value = operation.value();
        boolean badDirty = isBad(operation.dirty());
        boolean badValue = value == null || !ModelInstance.isStatus(value);
        if (instance == null) {
            return unchanged(404, badValue || badDirty);
        }
        if (value == null || badValue) {
            // In a batch, the item is answered 500.
            boolean refused = operation.way() != RandomWrite.Way.BATCH && deviations.apply(BAD_QUERY_REFUSED);
            return Prediction.status(refused ? 400 : 500);
        }
        if (instance.status.equals(value)) {
            return unchanged(200, badDirty);
        }
        if (badDirty && deviations.apply(BAD_QUERY_REFUSED)) {
            return Prediction.status(400);
        }
        overrides.put(overrideKey(instance.app, instance.id), value);
        if (isOutdated(operation.way(), operation.dirty(), instance) && deviations.apply(LATER_DOWN_STAYS)) {
            return overrideOnly(instance, value);
        }
        instance.stated = serves(instance.stated) ? instance.stated : value;
        return decide(instance, value, value, operation.dirty());
    }

    private Prediction deleteStatus(RandomWrite.ChangeStatus operation) {
        ModelInstance instance = find(operation.app(), operation.id());
        String value = operation.value();
        boolean badDirty = isBad(operation.dirty());
        boolean badValue = value != null && !ModelInstance.isStatus(value);
        if (operation.way() == RandomWrite.Way.BATCH && operation.dirty() == null) {
            return Prediction.status(500);
        }
        if (instance == null) {
            return unchanged(404, badValue || badDirty);
        }
        if (badValue) {
            return Prediction.status(deviations.apply(BAD_QUERY_REFUSED) ? 400 : 500);
        }
        if (overrideOf(instance) == null) {
            return unchanged(200, badDirty);
        }
        if (badDirty && deviations.apply(BAD_QUERY_REFUSED)) {
            return Prediction.status(400);
        }
        overrides.remove(overrideKey(instance.app, instance.id));
        if (isOutdated(operation.way(), operation.dirty(), instance) && deviations.apply(LATER_DOWN_STAYS)) {
            return overrideOnly(instance, UNKNOWN);
        }
        instance.stated = value == null ? UNKNOWN : value;
        return decide(instance, UNKNOWN, value == null ? UNKNOWN : value, operation.dirty());
    }

    private static boolean isOutdated(RandomWrite.Way way, @Nullable String dirty, ModelInstance instance) {
        return way.replicated()
                && dirty != null
                && !isBad(dirty)
                && Long.parseLong(dirty) < instance.dirty
                && !serves(instance.stated);
    }

    private Prediction overrideOnly(ModelInstance instance, String override) {
        boolean same = instance.override.equals(override) && instance.status.equals(instance.stated);
        instance.override = override;
        instance.status = instance.stated;
        if (!same) {
            changed(instance, "MODIFIED");
        }
        return Prediction.status(200);
    }

    /**
     * Applies the change of an override. The reference detects a bad timestamp only after it has applied half of the
     * change.
     */
    private Prediction decide(ModelInstance instance, String override, String status, @Nullable String dirty) {
        instance.override = override;
        instance.status = status;
        if (isBad(dirty)) {
            return Prediction.status(500);
        }
        // A missing timestamp counts as 0, which is greater than a negative one.
        instance.dirty = Math.max(instance.dirty, dirty == null ? 0 : Long.parseLong(dirty));
        changed(instance, "MODIFIED");
        return Prediction.status(200);
    }

    private Prediction putMetadata(RandomWrite.PutMetadata operation) {
        ModelInstance instance = find(operation.app(), operation.id());
        if (instance == null) {
            return Prediction.status(404);
        }
        SortedMap<String, String> before = instance.content();
        instance.metadata.putAll(operation.entries());
        store(instance, false, before);
        return Prediction.status(200);
    }

    private Prediction cancel(RandomWrite.Cancel operation) {
        String app = operation.app().toUpperCase(Locale.ROOT);
        SortedMap<String, ModelInstance> instances = registry.getOrDefault(app, new TreeMap<>());
        ModelInstance instance = instances.remove(operation.id());
        if (instance == null) {
            if (anyOverrideOf(operation.id()) && !deviations.apply(CANCEL_OF_UNKNOWN_CLEARS_NOTHING)) {
                overrides.remove(overrideKey(app, operation.id()));
            }
            return Prediction.status(404);
        }
        overrides.remove(overrideKey(app, operation.id()));
        changed(instance, "DELETED");
        return Prediction.status(200);
    }

    private void changed(ModelInstance instance, String action) {
        instance.action = action;
        instance.updated = null;
        views.changed(instance);
    }

    private @Nullable String overrideOf(ModelInstance instance) {
        String override = overrides.get(overrideKey(instance.app, instance.id));
        if (override == null && anyOverrideOf(instance.id)) {
            deviations.apply(OVERRIDE_PER_INSTANCE);
        }
        return override;
    }

    private String overrideKey(String app, String id) {
        return deviations.on(OVERRIDE_PER_INSTANCE) ? app + "/" + id : id;
    }

    private boolean anyOverrideOf(String id) {
        return overrides.keySet().stream().anyMatch(key -> key.equals(id) || key.endsWith("/" + id));
    }

    private static boolean isBad(@Nullable String number) {
        return number != null && !number.matches("-?\\d{1,18}");
    }
}
