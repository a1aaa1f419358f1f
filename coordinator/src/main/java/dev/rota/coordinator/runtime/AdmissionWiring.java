package dev.rota.coordinator.runtime;

import dev.rota.coordinator.domain.calendar.CalendarAdmission;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.runtime.calendar.AdmissionScheduler;
import dev.rota.coordinator.runtime.calendar.CalendarChanges;
import dev.rota.coordinator.runtime.calendar.Forecasts;
import dev.rota.coordinator.runtime.doctor.Repairs;
import dev.rota.coordinator.runtime.planning.AdmissionCheck;
import dev.rota.coordinator.runtime.planning.PlanPreconditions;
import dev.rota.coordinator.runtime.planning.PlanRequirements;
import dev.rota.coordinator.runtime.planning.PlanSurveys;
import dev.rota.coordinator.runtime.planning.PolicyConditions;
import dev.rota.coordinator.runtime.planning.RolloutCommands;
import dev.rota.coordinator.runtime.release.LatestReleases;
import dev.rota.coordinator.runtime.script.AdvanceChecks;
import dev.rota.coordinator.runtime.script.Scheduler;
import dev.rota.coordinator.runtime.script.StandingScripts;

/** The components that decide whether and when a plan may run. */
final class AdmissionWiring {
    final CalendarChanges calendar;
    final Forecasts forecasts;
    final PlanPreconditions preconditions;
    final PolicyConditions policies;
    final LatestReleases latestReleases;
    final StandingScripts standingScripts;
    final Scheduler scheduler;
    final AdvanceChecks advanceChecks;
    final PlanSurveys surveys;
    final AdmissionCheck admission;
    final AdmissionScheduler admissions;
    final RolloutCommands rollouts;
    final Repairs repairs;

    AdmissionWiring(StateWiring core, ObservationWiring observation, DispatchWiring steps) {
        this.calendar = new CalendarChanges(core.state, core.proposer, core.clock);
        this.forecasts = new Forecasts(core.state, core.clock);
        this.preconditions = new PlanPreconditions(core.state, core.config, observation.revisions, observation.agents);
        this.policies = new PolicyConditions(core.state, core.config, observation.agents, core.clock);
        this.latestReleases = new LatestReleases(core.state, core.config, policies, core.clock);
        this.standingScripts = new StandingScripts(core.state, core.config, core.proposer, core.clock);
        this.scheduler =
                new Scheduler(core.state, core.config, core.proposer, standingScripts, observation.clocks, core.clock);
        this.advanceChecks = new AdvanceChecks(
                core.state,
                core.config,
                observation.agents,
                core.proposer,
                standingScripts,
                steps.dispatcher::stageAhead,
                core.post,
                core.clock);
        Trigger surveyed = new Trigger();
        this.surveys = new PlanSurveys(
                observation.agents,
                observation.observer,
                observation.agentQueries,
                core.replica::term,
                core.clock,
                () -> core.post.execute(surveyed));
        this.admission = new AdmissionCheck(
                core.state,
                core.config,
                new PlanRequirements(core.state, core.config, observation.agents, preconditions, forecasts, policies),
                surveys,
                observation.rechecks,
                this::calendarFor);
        this.admissions = new AdmissionScheduler(
                core.state,
                core.proposer,
                core.clock,
                observation.clocks,
                core.loop,
                observation.changes::propose,
                admission);
        core.proposer.guard(admission);
        surveyed.subscribe(admissions::read);
        this.rollouts = new RolloutCommands(
                core.state,
                core.config,
                observation.agents,
                core.proposer,
                observation.observer,
                surveys,
                admission,
                observation.prober,
                preconditions,
                admissions,
                core.clock);
        this.repairs = new Repairs(
                core.state,
                core.config,
                observation.revisions,
                core.proposer,
                observation.observer,
                preconditions,
                rollouts,
                core.clock);
    }

    private CalendarAdmission calendarFor(Plan plan) {
        return admissions.of(plan);
    }
}
