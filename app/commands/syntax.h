#pragma once
// The arguments of a command, and their parser. It passes every value on byte for byte, never repeats a value in an
// error, and reads unfinished lines for completion.

#include "models/workbench/workbench.h"

namespace app::commands {

using models::operations::Arguments;
using models::operations::Parameter;

struct Option {
    Parameter parameter;
    QStringList spellings = {}; ///< {"-c", "--cluster"}; empty for a positional parameter.
    bool isBuiltIn = false;     ///< The command line adds it; the operation does not see it.
    bool isHidden = false;
    QStringList aliases = {};  ///< Spellings that the help leaves out. A positional parameter can have them, too.
    QString valueName = {};    ///< See Syntax::add().
    bool isList = false;       ///< Commas separate its values.
    bool takesMany = false;    ///< Its values can follow each other: -p 0 1 2.
    QStringList excluded = {}; ///< The names of the options that cannot be given with this one.
    QString needed = {};       ///< The name of an option that must be given with this one.

    // These return the option, so that a declaration is one statement. Names and spellings are separated by commas.
    Option& alias(const char* hiddenSpellings);
    Option& excludes(const char* names);
    Option& needs(const char* name) { return set(needed, QString::fromLatin1(name)); }
    Option& required() { return set(parameter.required, true); }
    Option& many() { return set(takesMany, true); }
    Option& hidden() { return set(isHidden, true); }
    template <class T>
    Option& set(T& member, T value) {
        member = std::move(value);
        return *this;
    }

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
    bool printsLines = false;       ///< Its JSON is one object per line, and so is an error.
    bool sendsMany = false;         ///< It is `replay` or `import`.
    QList<Option> options = {};

    /// Declares an option as the help shows it: "-q,--quiet", "--limit COUNT", "--format table|json",
    /// "--replace PLACE TEXT WITH", or the positional "QUERY". Its name is its first long spelling without the dashes,
    /// or the positional in lowercase. After a value, "..." allows repeating the option, and ",..." also allows a list.
    /// The parser checks a TIME, a SIZE, a COUNT (from 1), a NUMBER (from 0) and a PATH (a file that exists). The shell
    /// completes a TOPIC, a GROUP, a SUBJECT and a CLUSTER. The result is valid until the next option is added.
    Option& add(const QString& declaration, const QString& help);
    Option& add(const char* declaration, const char* help) {
        return add(QString::fromLatin1(declaration), QString::fromUtf8(help));
    }
    /// A Secret named "password" becomes --password-file.
    void addParameter(const Parameter& parameter);
    /// Adds -c, -b, -F and --registry.
    void addClusterOptions();
    /// Adds NAME, which the verbs of `samsa cluster` take first.
    void addClusterName(bool required);
    /// Adds --json, --plan, --yes, --details, --allow and --unlock. A query accepts them all but lists only --json, so
    /// that a script can pass the same options to all of its commands.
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
    qsizetype positionalCount = 0; ///< The index of the positional that it would be.
    bool optionsEnded = false;     ///< "--" was given.

    // These read `own`.
    [[nodiscard]] bool has(const char* name) const { return own.has(QLatin1String(name)); }
    [[nodiscard]] QString text(const char* name) const { return own.text(QLatin1String(name)); }
    [[nodiscard]] QStringList texts(const char* name) const { return own.texts(QLatin1String(name)); }
    [[nodiscard]] std::string string(const char* name) const { return own.bytes(QLatin1String(name)).toStdString(); }
    /// A COUNT, a NUMBER, a SIZE in bytes, or a TIME in milliseconds since 1970.
    [[nodiscard]] qint64 number(const char* name, qint64 otherwise = 0) const {
        return has(name) ? text(name).toLongLong() : otherwise;
    }

    [[nodiscard]] models::workbench::ClusterAddress address() const;
    /// The harms that --allow names.
    [[nodiscard]] QList<models::operations::HarmKind> allowed() const;
    [[nodiscard]] bool json() const { return builtIn.flag(QStringLiteral("json")); }
};

/// Reads all words, also those after a mistake. The result points into `syntax`.
Parsed parse(const Syntax& syntax, const QByteArrayList& words);

/// Returns the candidate that `typed` is probably a mistake for, or an empty text.
QString closest(const QString& typed, const QStringList& candidates);

} // namespace app::commands
