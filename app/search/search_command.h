#pragma once
// `samsa search`: matches on standard output, progress on standard error.

#include "app/common/decoding_options.h"
#include "models/base/time_range.h"
#include "models/workbench/workbench.h"

#include <optional>
#include <string>
#include <vector>

namespace app::search {

/// What the command line said.
struct Request {
    models::workbench::ClusterAddress cluster;
    std::vector<std::string> topics;
    std::optional<std::string> text, regex, where; ///< one of them
    std::vector<int> partitions;
    models::TimeRange times;
    common::DecodingOptions decoding;
    bool decode = false; ///< print what keys and values say, beside their bytes
    bool count = false;
    long long limit = 0;
    std::uint64_t bytesMax = 0;
    std::uint64_t bytesPerSecond = 0;
    bool committed = false;
    bool latest = false;    ///< Only the newest message of each key can match.
    bool localOnly = false; ///< Messages that are only in remote storage are skipped.
    bool checkCrc = false;
    bool quiet = false;
    bool showOriginals = false; ///< Masked fields are printed as they are, and the audit log records that.
};

/// Returns kIncomplete if some messages were not looked at, or were withheld. The matches that were found are printed
/// all the same.
int run(const Request& request);

} // namespace app::search
