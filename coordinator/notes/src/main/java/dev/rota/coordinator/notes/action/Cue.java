package dev.rota.coordinator.notes.action;

import dev.rota.coordinator.notes.action.OperatorAction.Topic;

/**
 * What a sentence means for an operator.
 *
 * @param request whether it asks for something, and does not just report a change
 * @param binding whether it must be dealt with; otherwise it is advice
 */
record Cue(Topic topic, boolean request, boolean binding) {
    Cue asAdvice() {
        return new Cue(topic, request, false);
    }
}
