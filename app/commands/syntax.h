#pragma once
// The arguments of a generated command, and their parser. Unlike CLI11, it passes every value on byte for byte (to
// CLI11, "[a,b]" is a list), never repeats a value in an error, and reads unfinished lines for completion.

#include "models/workbench/workbench.h"

namespace app::commands {

using models::operations::Arguments;
using models::operations::Parameter;

struct Option {
    Parameter parameter;
    QStringList spellings = {}; ///< {"-c", "--cluster"}; empty for a positional parameter.
    bool isBuiltIn = false;     ///< The command line adds it; the operation does not see it.
    bool isHidden = false;

    [[nodiscard]] bool takesValue() const { return parameter.type != Parameter::Type::Flag; }
    /// "--partitions" or "TOPIC"
    [[nodiscard]] QString displayName() const;
};

struct Syntax {
    QString command; ///< "topic create"
    QString summary = {};
    QList<QStringList> examples = {}; ///< The words after the command.
    bool needsCluster = true;
    bool startsWithCluster = false; ///< The cluster is named by NAME instead of -c.
    QList<Option> options = {};

    /// A Secret named "password" becomes --password-file.
    void addParameter(const Parameter& parameter);
    /// Adds -c, -b, -F and --registry.
    void addClusterOptions();
    /// Adds NAME, which the verbs of `samsa cluster` take first.
    void addClusterName(bool required);
    /// Adds --json, --plan, --yes and --unlock. A query accepts the last three but does not list them, so that a script
    /// can pass the same options to all of its commands.
    void addOutputOptions(bool isChange);

    /// The words of an example, with the cluster where this command takes it.
    [[nodiscard]] QStringList withCluster(QStringList example, const QString& cluster) const;

    /// Both return null if there is no such option.
    [[nodiscard]] const Option* named(const QString& spelling) const;
    [[nodiscard]] const Option* positional(qsizetype index) const;
};

/// `samsa send` is the short name of this operation.
inline constexpr QStringView kSendOperation = u"message send";

/// The command line can write the text of this operation to a file. The operation itself knows no files, because
/// assistants can run it.
inline constexpr QStringView kExportOperation = u"state export";

/// The lab's operations share this noun, and its manners, with the commands of app/cli.
inline constexpr QStringView kClusterNoun = u"cluster";

Syntax syntaxOf(const models::operations::Operation& operation);

struct Parsed {
    Arguments own; ///< Files and secrets are still paths.
    Arguments builtIn;
    QString problem; ///< The first mistake; empty if there is none.
    bool wantsHelp = false;
    // For completion: what the next word would be.
    const Option* awaitingValue = nullptr;
    qsizetype positionalCount = 0;
    bool optionsEnded = false; ///< "--" was given.

    [[nodiscard]] models::workbench::ClusterAddress address() const;
    [[nodiscard]] bool json() const { return builtIn.flag(QStringLiteral("json")); }
};

/// Reads all words, also those after a mistake. The result points into `syntax`.
Parsed parse(const Syntax& syntax, const QByteArrayList& words);

/// Returns the candidate that `typed` is probably a mistake for, or an empty text.
QString closest(const QString& typed, const QStringList& candidates);

} // namespace app::commands
