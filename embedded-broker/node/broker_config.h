#pragma once
// What one node was told: a properties file with Kafka's names, read and checked as a whole before anything starts.

#include "embedded-broker/base/error.h"
#include "embedded-broker/base/ids.h"
#include "embedded-broker/base/network.h"
#include "embedded-broker/base/time.h"
#include "embedded-broker/node/listener_config.h"

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace broker::node {

/// Ten years. People write the largest number to mean "never", which would overflow a Duration.
inline constexpr std::int64_t kSettingMsMax = 10LL * 365 * 86'400'000;
inline Duration durationOfSetting(std::int64_t ms) {
    return milliseconds(std::min(ms, kSettingMsMax));
}

struct NamedListener {
    std::string name;  ///< "PLAINTEXT"
    Endpoint endpoint;
    SecurityProtocol protocol = SecurityProtocol::Plaintext;
};

struct Voter {
    NodeId id = kNoNode;
    Endpoint endpoint;
};

/// One line of a properties file: the value as the settings' table reads it, or a sentence with the nearest known name
/// and what would do.
Result<std::string> checkSetting(const std::string& name, std::string_view value);

/// What becomes of lines that are probably slips of the hand: a name that no setting has, a setting that is given
/// twice.
enum class ConfigMistakes : std::uint8_t {
    Refused, ///< before a file is first used
    Noted,   ///< as Kafka: the node starts all the same, and the last of two lines counts
};

/// Immutable once parsed.
class BrokerConfig {
public:
    /// Errors name the setting, what is wrong with it and what it may be; an unknown setting names the nearest known one.
    static Result<BrokerConfig> parse(std::string_view propertiesText,
                                      ConfigMistakes mistakes = ConfigMistakes::Refused);

    NodeId nodeId = kNoNode;
    bool isBroker = false;
    bool isController = false;
    std::optional<std::string> rack;
    std::vector<NamedListener> listeners;           ///< broker and controller listeners
    std::vector<NamedListener> advertised;          ///< of broker listeners; port 0 where the listener's is 0
    std::vector<std::string> controllerListenerNames;
    std::string interBrokerListener;
    std::vector<Voter> voters;           ///< controller.quorum.voters; a voter set in the log takes their place
    std::vector<Voter> bootstrapServers; ///< their ids are not known: they are numbered -2, -3 and so on
    std::vector<std::string> logDirs;               ///< absolute
    std::string metadataLogDir;

    SecurityProtocol controllerProtocol = SecurityProtocol::Plaintext; ///< of the quorum's links, also where this node is no controller
    SecurityProtocol interBrokerProtocol = SecurityProtocol::Plaintext;
    std::map<std::string, SaslConfig> sasl;         ///< of listeners with SASL

    [[nodiscard]] bool isControllerListener(const std::string& name) const;
    /// Settings as they are for one listener, for listener_config.h.
    [[nodiscard]] SettingOf settingsOf(const std::string& listener) const;

    /// By Kafka's name; the default when the file does not say. The name must be in the table and have the type.
    [[nodiscard]] std::int64_t number(std::string_view name) const;
    [[nodiscard]] bool flag(std::string_view name) const;
    [[nodiscard]] std::string text(std::string_view name) const; ///< "" when there is neither a value nor a default
    [[nodiscard]] Duration durationMs(std::string_view name) const { return durationOfSetting(number(name)); }
    [[nodiscard]] bool given(std::string_view name) const { return m_values.contains(std::string(name)); }
    [[nodiscard]] std::optional<std::string> value(std::string_view name) const; ///< as DescribeConfigs shows it

    /// What the file says, by name.
    [[nodiscard]] std::map<std::string, std::string> givenValues() const { return {m_values.begin(), m_values.end()}; }
    /// Settings of the file that have no effect here, for a line in the log.
    [[nodiscard]] std::vector<std::string> ignored() const;
    /// A sentence for each slip that was noted.
    [[nodiscard]] const std::vector<std::string>& mistakes() const { return m_mistakes; }

private:
    std::map<std::string, std::string, std::less<>> m_values; ///< what the file says
    std::vector<std::string> m_mistakes;
};

} // namespace broker::node
