#pragma once
// Where this machine keeps its CAs and SASL modules. The libraries in the archive were built for Debian's folders, so
// on other distributions they have to be told. Any thread.

#include <string>

namespace broker::host {

/// The machine's bundle of trusted CAs. Empty if it has none.
std::string authorityFile();

/// The same for OpenSSL and librdkafka. Empty where OpenSSL's defaults work, or the environment overrides them.
std::string authorityFileForOpenSsl();

/// Tells the Cyrus SASL library that librdkafka has loaded where the machine's modules are, unless SASL_PATH does.
/// Call it after rd_kafka_conf_new() and before rd_kafka_new().
void useSaslModules();

} // namespace broker::host
