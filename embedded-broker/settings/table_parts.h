#pragma once
// How rows of the table are written. Only for the files that hold them.

#include "embedded-broker/settings/setting.h"

namespace broker::settings {

using enum Type;
using enum Importance;
using enum Update;
using Unit::Bytes;
using Unit::Hours;
using Unit::Milliseconds;
using Unit::Minutes;
using Unit::None;
using Unit::Seconds;
using Unit::Share;

constexpr Allowed any() {
    return {};
}
constexpr Allowed in(Form form) {
    return {.form = form};
}
constexpr Allowed atLeast(double min) {
    return {.min = min};
}
constexpr Allowed between(double min, double max, Form form = Form::Plain) {
    return {.min = min, .max = max, .form = form};
}
constexpr Allowed oneOf(std::string_view choices, Form form = Form::Plain) {
    return {.choices = choices, .form = form};
}
constexpr Allowed orNoLimit(Allowed allowed = {}) {
    allowed.minusOneIsNoLimit = true;
    return allowed;
}

// Why several settings have no effect here.
inline constexpr std::string_view kTiers = "there is no tiered storage; records stay on the brokers' disks";
inline constexpr std::string_view kOffload = "assignments are computed on the event loop";
inline constexpr std::string_view kTelemetry = "clients are not asked for metrics";
inline constexpr std::string_view kMetrics = "there are no metrics reporters";
inline constexpr std::string_view kLimits = "only the limit of open files bounds the number of connections";
inline constexpr std::string_view kPurgatory = "finished requests do not stay in the queue";
inline constexpr std::string_view kLoad = "the log is read as fast as possible";
inline constexpr std::string_view kCheck = "they are checked regularly";
inline constexpr std::string_view kKernel = "the operating system chooses";
inline constexpr std::string_view kLink = "nodes log in to each other with the secret in samsa.link.secret.file";
inline constexpr std::string_view kKerberos = "Kerberos logins are not supported";
inline constexpr std::string_view kOauth = "token logins (OAUTHBEARER) are not supported";
inline constexpr std::string_view kOpenssl = "OpenSSL handles this";

[[nodiscard]] std::span<const Setting> topicRows();
[[nodiscard]] std::span<const Setting> groupRows();
[[nodiscard]] std::span<const Setting> clientMetricsRows();
// Of brokers:
[[nodiscard]] std::span<const Setting> nodeRows();
[[nodiscard]] std::span<const Setting> logRows();
[[nodiscard]] std::span<const Setting> coordinatorRows();
[[nodiscard]] std::span<const Setting> securityRows();

} // namespace broker::settings
