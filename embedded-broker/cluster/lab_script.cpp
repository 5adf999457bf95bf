// Plays a `.faults` script or the default chaos, and writes down what fired.
//   supervisor: watch-first-request {}   broker: first-request {}   start the clock of a script that waits for a client
#include "embedded-broker/cluster/clocks.h"
#include "embedded-broker/cluster/lab_faults.h"
#include "embedded-broker/faults/schedule.h"
#include "embedded-broker/faults/words.h"

namespace broker::cluster {

namespace {

/// One playing of a script. Callbacks keep it alive, and do nothing more once it is halted.
class ScriptRun : public std::enable_shared_from_this<ScriptRun> {
public:
    struct Setup {
        std::string name = {};
        std::uint64_t seed = 0;
        std::vector<faults::Step> steps = {};
        bool isChaos = false;
        bool waitsForClient = false;
        FaultOwner owner = {};
    };

    ScriptRun(LabHub& hub, Faults& faults, Setup setup)
        : m_hub(hub)
        , m_faults(faults)
        , m_setup(std::move(setup))
        , m_schedule(m_setup.steps, m_setup.seed)
        , m_chaos(m_setup.seed)
        , m_crashDraws(makeSeededRandom(~m_setup.seed))
        , m_abortDraws(makeSeededRandom(~m_setup.seed / 2))
        , m_lines(m_setup.steps.size())
        , m_wasLikeKafka(faults.likeKafkaIsSet()) {}

    [[nodiscard]] const Setup& setup() const { return m_setup; }
    [[nodiscard]] bool waitsForClient() const { return m_state == State::Waiting; }

    /// Whether it will still do something.
    [[nodiscard]] bool hasMoreToDo() const {
        if (m_state != State::Playing)
            return m_state != State::Halted;
        return m_setup.isChaos || !m_schedule.empty() || !m_awaitingGroup.empty() || m_underWay > 0;
    }

    [[nodiscard]] Json describe() const {
        const bool hasFaults = std::ranges::any_of(m_faults.listed(), [this](const auto& each) {
            return each.second->owner.script == m_setup.owner.script && !each.second->isOver();
        });
        if (!hasMoreToDo() && !hasFaults)
            return {};
        return {{"name", m_setup.name},
                {"seed", m_setup.seed},
                {"fired", m_fired},
                {"waiting", waitsForClient()},
                {"timed", faults::countsFromServiceStart(m_setup.steps)}};
    }

    /// Puts the preparations in force, and starts the clock or waits for a client.
    void begin(const FaultDone& done) {
        std::vector<std::size_t> preparations;
        for (std::size_t i = 0; i < m_setup.steps.size(); ++i)
            if (faults::isPreparation(m_setup.steps[i]))
                preparations.push_back(i);
        m_faults.observe([self = shared_from_this(), preparations, done] {
            self->playInOrder(preparations, {}, [self, preparations, done] { self->onPrepared(preparations, done); });
        });
    }

    void startClock() {
        m_state = State::Playing;
        m_start = monotonic();
        for (std::size_t i = 0; i < m_setup.steps.size(); ++i)
            if (m_setup.steps[i].timing == faults::Step::Timing::WhenStable)
                m_awaitingGroup.push_back(i);
        armTimer();
        if (m_setup.isChaos)
            playCrashes({});
        if (!m_awaitingGroup.empty())
            surveyCluster(m_hub, m_faults, [self = shared_from_this()](const faults::ClusterView& cluster) {
                for (const auto& group : cluster.stableGroups)
                    self->onStable(group);
            });
    }

    void onServiceAdded(const std::string& service) {
        if (m_setup.isChaos && m_state == State::Playing)
            planCrashes(service, milliseconds(toMs(monotonic() - m_start)));
    }

    void onStable(const std::string& group) {
        std::vector<std::size_t> due;
        std::erase_if(m_awaitingGroup, [&](std::size_t step) {
            if (!faults::matchesGlob(m_setup.steps[step].group, group))
                return false;
            due.push_back(step);
            return true;
        });
        if (!due.empty())
            playInOrder(due, {}, [] {});
    }

    /// Nothing more is played. The faults remain, but the cluster returns to the mode that it had.
    void halt() {
        m_state = State::Halted;
        m_awaitingGroup.clear();
        m_hub.cancel(std::exchange(m_timer, 0));
        m_hub.cancel(std::exchange(m_crashTimer, 0));
        if (std::exchange(m_changedMode, false))
            m_faults.setLikeKafka(m_wasLikeKafka, [](const Result<void>&) {});
    }

    /// Halts, heals the script's faults, and waits for the steps that are under way.
    void stop(FaultDone done) {
        halt();
        const auto both = afterAllOf(2, std::move(done));
        healOwn(both);
        if (m_underWay > 0)
            m_whenIdle.push_back(both);
        else
            both({});
    }

    [[nodiscard]] std::string firedText() const {
        std::string text = fmt::format("# What fired with seed {}.\n", m_setup.seed);
        if (m_wasLikeKafka && (m_log.empty() || m_log.front().text != "like-kafka"))
            text += "like-kafka\n";
        for (const auto& [line, fault] : m_log) {
            text += fault && !fault->hasFired() ? fmt::format("# {} (hit nothing)", line) : line;
            text += fault ? fmt::format("  # fault {}\n", fault->rule.id) : "\n";
        }
        if (m_unlogged > 0)
            text += fmt::format("# {} later steps are left out.\n", m_unlogged);
        return text;
    }

    [[nodiscard]] Json neverFired() const {
        Json lines = Json::array();
        for (std::size_t i = 0; i < m_lines.size(); ++i) {
            const Line& line = m_lines[i];
            if (line.hasFired())
                continue;
            const faults::Step& step = m_setup.steps[i];
            std::string why = "its time did not come";
            if (line.fault)
                why = "nothing matched it";
            else if (!line.failure.empty())
                why = line.failure;
            else if (m_start == Instant{})
                why = "no client sent a request";
            else if (step.timing == faults::Step::Timing::WhenStable)
                why = "the group did not become stable";
            lines.push_back(fmt::format("line {}: {} ({})", step.line, step.text, why));
        }
        for (const auto& service : m_crashable) {
            const auto crashedIt = [&service](const Logged& each) {
                return each.fault && each.fault->rule.verb == faults::Verb::Crash && each.fault->rule.name == service &&
                       each.fault->hasFired();
            };
            if (std::ranges::none_of(m_log, crashedIt))
                lines.push_back(fmt::format(
                    "crash {} (it sent too few requests, or sent them from a container or a daemon)", service));
        }
        return lines;
    }

private:
    enum class State { Preparing, Waiting, Playing, Halted };

    struct Line {
        FaultPtr fault = {}; ///< The last one that the line added.
        bool fired = false;
        bool busy = false;
        std::string failure = {};

        [[nodiscard]] bool hasFired() const { return fired || (fault && fault->hasFired()); }
    };

    struct Logged {
        std::string text = {};
        FaultPtr fault = {};
    };

    void onPrepared(const std::vector<std::size_t>& preparations, const FaultDone& done) {
        for (const std::size_t step : preparations) {
            if (m_lines[step].failure.empty())
                continue;
            const auto text = fmt::format("line {}: {}", m_setup.steps[step].line, m_lines[step].failure);
            return stop([done, text](const Result<void>&) { done(fail(ErrorCode::InvalidArgument, text)); });
        }
        if (m_state == State::Halted)
            return done(fail(ErrorCode::Cancelled, "the script was stopped before it began"));
        if (!m_setup.waitsForClient) {
            startClock();
            return done({});
        }
        m_state = State::Waiting;
        m_hub.tellAll("watch-first-request", Json::object());
        m_faults.awaitBrokers(seconds(20), [done](const Faults::Unheard&) { done({}); });
    }

    void armTimer() {
        if (m_setup.isChaos) {
            const faults::ChaosTurn turn = m_chaos.next();
            m_timer = m_hub.after(m_start + turn.at - monotonic(), [self = shared_from_this(), turn] {
                self->armTimer();
                self->playTurn(turn);
            });
        } else if (!m_schedule.empty()) {
            m_timer = m_hub.after(m_start + m_schedule.nextTime() - monotonic(), [self = shared_from_this()] {
                const auto due = self->m_schedule.take();
                self->armTimer();
                self->playInOrder(due.steps, due.at, [] {});
            });
        }
    }

    void playTurn(const faults::ChaosTurn& turn) {
        const auto play = [self = shared_from_this(), turn](faults::ClusterView cluster) {
            if (self->m_state == State::Halted)
                return;
            cluster.isWhole = cluster.isWhole && self->m_underWay == 0;
            self->playRule(faults::chaosRule(turn, cluster), turn.at);
        };
        if (turn.kind == faults::ChaosTurn::Kind::Client)
            play({});
        else
            surveyCluster(m_hub, m_faults, play);
    }

    void playCrashes(Duration at) {
        const Duration next = at + faults::kCrashRound;
        m_crashTimer =
            m_hub.after(m_start + next - monotonic(), [self = shared_from_this(), next] { self->playCrashes(next); });
        for (const auto& service : m_faults.services().names())
            planCrashes(service, at);
        playUnlessItWaits(faults::abortRule(*m_abortDraws), at);
    }

    void planCrashes(const std::string& service, Duration at) {
        m_crashable.insert(service);
        for (const auto& rule : faults::crashRules(service, *m_crashDraws))
            playUnlessItWaits(rule, at);
    }

    void playUnlessItWaits(const faults::Rule& rule, Duration at) {
        const auto stillWaits = [&rule](const auto& each) {
            const faults::Rule& other = each.second->rule;
            return !each.second->isOver() && other.name == rule.name && other.api == rule.api;
        };
        if (std::ranges::none_of(m_faults.listed(), stillWaits))
            playRule(rule, at);
    }

    void playRule(faults::Rule rule, Duration at) {
        faults::Step step{.timing = faults::Step::Timing::Every, .rule = std::move(rule)};
        step.words = step.rule.words;
        perform(step, at, [](const Result<FaultPtr>&) {});
    }

    /// Steps that are due together run one after the other.
    void playInOrder(std::vector<std::size_t> steps, Duration at, std::function<void()> done) {
        // A line that repeats skips its turn while its last fault is in force.
        const auto next = std::ranges::find_if(steps, [this](std::size_t step) {
            return !m_lines[step].busy && (!m_lines[step].fault || m_lines[step].fault->isOver());
        });
        if (next == steps.end() || m_state == State::Halted)
            return done();
        const std::size_t step = *next;
        steps.erase(steps.begin(), next + 1);
        m_lines[step].busy = true;
        perform(m_setup.steps[step], at,
                [self = shared_from_this(), step, steps = std::move(steps), at,
                 done = std::move(done)](const Result<FaultPtr>& result) {
                    Line& line = self->m_lines[step];
                    line.busy = false;
                    line.fired = line.hasFired() || (result && !*result);
                    if (result)
                        line.fault = *result;
                    else
                        line.failure = result.error().message;
                    self->playInOrder(steps, at, done);
                });
    }

    /// `done` gets null for a step that adds no fault.
    void perform(const faults::Step& step, Duration at, Faults::Added done) {
        using Kind = faults::Step::Action;
        faults::Rule rule = m_schedule.seededRule(step, at);
        const auto entry = writeDown(step, at, step.action == Kind::Fault ? rule.words : step.words);
        ++m_underWay;
        const auto finish = [self = shared_from_this(), entry, done = std::move(done)](const Result<FaultPtr>& result) {
            self->onPerformed(entry, result, done);
        };
        const auto finishPlain = [finish](const Result<void>& result) {
            finish(result ? Result<FaultPtr>() : std::unexpected(result.error()));
        };
        switch (step.action) {
        case Kind::Fault: {
            FaultOwner owner = m_setup.owner;
            owner.repeats = step.timing == faults::Step::Timing::Every;
            return m_faults.add(std::move(rule), owner, finish);
        }
        case Kind::Heal:
            return healOwn(finishPlain);
        case Kind::LikeKafka:
        case Kind::LikeSamsa:
            m_changedMode = true;
            return m_faults.setLikeKafka(step.action == Kind::LikeKafka, finishPlain);
        case Kind::AwaitServices: // Whoever starts the services has waited before this script began.
            return finishPlain({});
        case Kind::Start:
        case Kind::Resume:
            return m_hub.host().act(
                {.action = step.action == Kind::Start ? Action::StartNode : Action::ResumeNode, .node = step.node},
                finishPlain);
        }
    }

    void onPerformed(std::size_t entry, const Result<FaultPtr>& result, const Faults::Added& done) {
        --m_underWay;
        if (result && *result)
            ++m_fired;
        if (result && entry < m_log.size()) {
            m_log[entry].fault = *result;
        } else if (entry < m_log.size()) {
            const std::string& why = result.error().message;
            m_log[entry].text =
                fmt::format("# {} (failed: {})", m_log[entry].text, why.substr(0, why.find_first_of("\r\n")));
        }
        done(result);
        if (m_underWay == 0)
            for (const auto& waiting : std::exchange(m_whenIdle, {}))
                waiting({});
    }

    /// Adds the line that replays the step, and returns its position.
    std::size_t writeDown(const faults::Step& step, Duration at, const faults::Words& words) {
        if (m_log.size() + 1 >= faults::kScriptStepsMax) {
            ++m_unlogged;
            return SIZE_MAX;
        }
        faults::Words line;
        if (step.timing == faults::Step::Timing::WhenStable)
            line = {"when", "group", step.group, "stable"};
        else if (!faults::isPreparation(step))
            line = {"at", faults::durationWord(at)};
        line.insert(line.end(), words.begin(), words.end());
        m_log.push_back({faults::joinWords(line)});
        return m_log.size() - 1;
    }

    void healOwn(FaultDone done) {
        m_faults.heal([script = m_setup.owner.script](const Fault& fault) { return fault.owner.script == script; },
                      [done = std::move(done)](const Result<std::vector<FaultPtr>>& healed) {
                          done(healed ? Result<void>() : std::unexpected(healed.error()));
                      });
    }

    LabHub& m_hub;
    Faults& m_faults;
    Setup m_setup;
    faults::Schedule m_schedule;
    faults::ChaosPlan m_chaos;
    std::unique_ptr<Random> m_crashDraws;
    std::unique_ptr<Random> m_abortDraws;
    std::set<std::string> m_crashable;
    std::vector<Line> m_lines; ///< One for each step.
    bool m_wasLikeKafka;
    bool m_changedMode = false;
    State m_state = State::Preparing;
    Instant m_start;
    LabHub::Timer m_timer = 0;
    LabHub::Timer m_crashTimer = 0;
    std::vector<std::size_t> m_awaitingGroup;
    int m_underWay = 0;
    std::vector<FaultDone> m_whenIdle;
    std::int64_t m_fired = 0;
    std::vector<Logged> m_log;
    std::int64_t m_unlogged = 0;
};

/// The calls about scripts. A cluster plays one at a time, and remembers the last.
class ScriptPlayer {
public:
    explicit ScriptPlayer(LabHub& hub)
        : m_hub(hub) {}

    ScriptControl attach(Faults& faults) {
        m_faults = &faults;
        using control::Reply;
        using ClientId = LabHub::ClientId;
        m_hub.onCall("check-script",
                     [this](const Json& arguments, ClientId, const Reply& reply) { reply(check(arguments)); });
        m_hub.onCall("script", [this](const Json& arguments, ClientId client, const Reply& reply) {
            if (const auto started = start(arguments, client, reply); !started)
                reply(std::unexpected(started.error()));
        });
        m_hub.onCall("fired", [this](const Json&, ClientId, const Reply& reply) {
            m_faults->awaitBrokers(seconds(3), [this, reply](const Faults::Unheard&) { reply(report(m_run.get())); });
        });
        m_hub.onCall("stop-script", [this](const Json&, ClientId, const Reply& reply) { stop(reply); });
        listen();
        return {[this] { return m_run ? m_run->describe() : Json(); }, [this] { halt(); }};
    }

private:
    void listen() {
        m_faults->services().onAdded([this](const std::string& service) {
            if (m_run)
                m_run->onServiceAdded(service);
        });
        m_hub.onMessage("first-request", [this](NodeId, const Json&, const control::Reply&) {
            if (m_run && m_run->waitsForClient())
                m_run->startClock();
        });
        m_hub.onLaunch([this](NodeId node) {
            if (m_run && m_run->waitsForClient())
                m_hub.tell(node, "watch-first-request", Json::object());
        });
        m_hub.onEntry([this](const Json& entry) {
            if (m_run && entry.value("cause", Json()) == "stable")
                m_hub.after({}, [run = m_run, group = entry.value("group", "")] { run->onStable(group); });
        });
        m_hub.onClientGone([this](LabHub::ClientId client) {
            if (m_run && m_run->setup().owner.lease == client)
                halt(); // Its faults have the same lease.
        });
        m_hub.onEvent([this](const Event& event) {
            if (event.kind == EventKind::ClusterStopping)
                halt();
        });
    }

    void halt() {
        if (m_run)
            m_run->halt();
    }

    [[nodiscard]] Result<void> checkStep(const faults::Step& step) const {
        if (step.timing == faults::Step::Timing::WhenStable)
            TRY(m_faults->checkEngine("'when group'"));
        if (step.action == faults::Step::Action::Fault)
            return m_faults->check(step.rule);
        if (step.action == faults::Step::Action::LikeSamsa)
            return m_faults->checkEngine("turning like-kafka off");
        return step.node == kNoNode ? Result<void>() : m_faults->checkBroker(step.node);
    }

    [[nodiscard]] Result<std::vector<faults::Step>> read(const Json& arguments) const {
        if (!arguments.value("text", Json()).is_string())
            return fail(ErrorCode::InvalidArgument, "'text' must be the text of a script");
        const std::string name = arguments.value("name", "");
        const std::string place = name.empty() ? "" : name + ", ";
        auto steps = faults::parseScript(arguments.at("text").get_ref<const std::string&>());
        if (!steps)
            return fail(steps.error().code, place + steps.error().message);
        for (const auto& step : *steps)
            if (const auto possible = checkStep(step); !possible)
                return fail(possible.error().code,
                            fmt::format("{}line {}: {}", place, step.line, possible.error().message));
        return steps;
    }

    [[nodiscard]] Result<Json> check(const Json& arguments) const {
        const auto steps = TRY(read(arguments));
        Json lines = Json::array();
        for (const auto& step : steps)
            lines.push_back(faults::describeStep(step));
        return Json{{"lines", std::move(lines)}};
    }

    Result<void> start(const Json& arguments, LabHub::ClientId client, const control::Reply& reply) {
        ScriptRun::Setup setup{.isChaos = arguments.value("text", Json()).is_null()};
        if (setup.isChaos)
            TRY(m_faults->checkEngine("the default chaos"));
        const char* opening = arguments.value("afterServices", false) ? "like-kafka\nawait-services" : "like-kafka";
        setup.steps = TRY(setup.isChaos ? faults::parseScript(opening) : read(arguments));
        setup.name = arguments.value("name", setup.isChaos ? "chaos" : "script");
        const Json seed = arguments.value("seed", Json());
        if (!seed.is_null() && !seed.is_number_unsigned())
            return fail(ErrorCode::InvalidArgument, "the seed must be a whole number that is not negative");
        setup.seed = seed.is_null() ? makeSystemRandom()->below(1'000'000) + 1 : seed.get<std::uint64_t>();
        // Apache Kafka cannot report its first request.
        setup.waitsForClient = arguments.value("waitForClient", false) && m_hub.host().file.engine == Engine::Samsa;
        setup.owner = {.lease = arguments.value("lease", false) ? client : 0, .script = ++m_lastScript};
        if (m_run && m_run->hasMoreToDo())
            return fail(ErrorCode::Busy,
                        fmt::format("'{}' is still playing; stop it first, or heal all faults", m_run->setup().name));
        halt();
        m_run = std::make_shared<ScriptRun>(m_hub, *m_faults, std::move(setup));
        m_run->begin([reply, seed = m_run->setup().seed](const Result<void>& result) {
            reply(result ? Result<Json>(Json{{"seed", seed}}) : std::unexpected(result.error()));
        });
        return {};
    }

    void stop(const control::Reply& reply) {
        if (!m_run)
            return reply(report(nullptr));
        // What fired matters most when the cluster is in trouble, so a broker that does not return hides nothing.
        m_run->stop([this, run = m_run, reply](const Result<void>& result) {
            Json answer = report(run.get());
            if (!result)
                answer["problem"] = result.error().message;
            reply(std::move(answer));
        });
    }

    [[nodiscard]] Json report(const ScriptRun* run) const {
        std::string active = m_faults->likeKafkaIsSet() ? "like-kafka\n" : "";
        for (const auto& [id, fault] : m_faults->listed())
            if (fault->phase == Fault::Phase::Active)
                active += faults::joinWords(fault->rule.words) + '\n';
        return {{"text", run != nullptr ? run->firedText() : ""},
                {"neverFired", run != nullptr ? run->neverFired() : Json::array()},
                {"active", active}};
    }

    LabHub& m_hub;
    Faults* m_faults = nullptr;
    std::shared_ptr<ScriptRun> m_run;
    std::int64_t m_lastScript = 0;
};

} // namespace

ScriptControl addScripts(LabHub& hub, Faults& faults) {
    return hub.keep<ScriptPlayer>().attach(faults);
}

} // namespace broker::cluster
