#pragma once
// `samsa replay` and `samsa import`: copies a range of messages, or those of a file, with its plan first and its
// progress on standard error. After a crash, the same command resumes where it stopped.

#include "app/common/decoding_options.h"
#include "models/replay/copy_options.h"
#include "models/replay/import_options.h"
#include "models/workbench/workbench.h"

#include <QJsonObject>
#include <string>
#include <tuple>
#include <vector>

namespace app::replay {

/// What the command line said.
struct Request {
    models::workbench::ClusterAddress source;
    models::workbench::ClusterAddress target; ///< Empty if it is the source.
    std::vector<std::string> topics;
    std::string targetTopic;
    models::replay::CopyOptions options; ///< Its masks and the way to read messages come from the fields below.
    std::vector<std::string> masks;      ///< "value.iban=last4"
    QString offsets, offsetsFile;
    bool keepPartition = false;
    std::string from, until; ///< offsets or times
    long long rate = 0;
    bool withoutTransactions = false;
    bool allowsMasked = false;
    std::string id; ///< the user's name for it; what is done under a name is never done again
    bool planOnly = false;
    bool yes = false;
    bool quiet = false;
    std::string file; ///< The file to import into `targetTopic` of `source`; "-" is standard input.
    models::replay::ImportOptions reading; ///< of the file
    std::vector<std::string> unlock;       ///< The names of the locked connections that may be written to
    std::vector<std::string> set, remove;  ///< "value.amount=12.5", "headers.source"
    std::vector<std::string> compute;
    std::vector<std::tuple<std::string, std::string, std::string>> replace; ///< place, text, what it becomes
    bool toOriginal = false;
    common::DecodingOptions decoding;
    /// Prints the error, if there is one, and the outcome if JSON was asked for. It returns the exit code.
    std::function<int(const models::Result<int>& ended, const QJsonObject& outcome)> conclude;
};

/// Returns kRefused if nothing was sent because of the plan, the lock or the user, and kInterrupted if a signal stopped
/// a replay that can be resumed.
int run(Request request);

} // namespace app::replay
