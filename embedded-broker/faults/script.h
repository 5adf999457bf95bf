#pragma once
// A `.faults` script: one step per line, such as `every 2s..6s move-leader orders:0`.

#include "embedded-broker/faults/rule.h"

namespace broker::faults {

inline constexpr std::size_t kScriptBytesMax = 4U << 20;
inline constexpr std::size_t kScriptStepsMax = 10'000;

struct Step {
    enum class Timing { Start, At, Every, WhenStable };
    enum class Action { Fault, Heal, LikeKafka, LikeSamsa, Start, Resume, AwaitServices };

    int line = 0;
    std::string text = {}; ///< The line, without its comment.
    Timing timing = Timing::Start;
    Duration earliest{}; ///< The time of At, and the shortest interval of Every.
    Duration latest{};
    std::string group = {}; ///< A glob.
    Action action = Action::Fault;
    std::vector<std::string> words = {}; ///< Of the action.
    Rule rule = {};
    NodeId node = kNoNode; ///< Of Start and Resume.
};

/// Turns a file's bytes into UTF-8 without a byte order mark. UTF-16 needs such a mark. The engine has no Qt
/// and no iconv, so it cannot use models/base/file_text.h.
std::string decodeScript(std::string_view bytes);

/// InvalidArgument begins with the line: "line 3: ...".
Result<std::vector<Step>> parseScript(std::string_view bytes);

/// "Every 2 s to 6 s: Move the leader of orders-0".
std::string describeStep(const Step& step);

/// Whether the step is in force before the script's clock starts, so that it meets a client's very first request.
/// That holds for a line without a time that sets a mode, or a rule without --for.
bool isPreparation(const Step& step);

/// Whether the script has the step `await-services`, so that `samsa cluster run` plays it once its services are ready.
bool awaitsServices(const std::vector<Step>& steps);
/// Whether its times count from the moment at which services and the command start together. Delaying the command
/// would then change what the faults hit.
bool countsFromServiceStart(const std::vector<Step>& steps);

} // namespace broker::faults
