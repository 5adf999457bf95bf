#include "app/commands/completion.h"

#include "app/commands/command_table.h"
#include "app/commands/manual_command.h"
#include "app/common/exit_code.h"
#include "app/common/open_cluster.h"
#include "embedded-broker/platform/program_end.h"
#include "embedded-broker/platform/terminal.h"
#include "embedded-broker/platform/thread.h"
#include "models/connect/connect_queries.h"
#include "models/registry/subject_client.h"
#include "models/serdes/decode.h"
#include "models/wire/admin_client.h"
#include "models/workbench/all_operations.h"

#include <QDir>
#include <cstdio>
#include <mutex>
#include <thread>

namespace app::commands {
namespace {

using Names = Parameter::Names;
using namespace Qt::StringLiterals;

constexpr unsigned kCompletionSeconds = 2;

models::workbench::ClusterAddress addressFor(const Option& option, const Parsed& parsed) {
    models::workbench::ClusterAddress address;
    if (option.parameter.name == u"to-topic")
        address = {.name = parsed.own.text(u"to-cluster"_s),
                   .servers = parsed.own.text(u"to"_s),
                   .settingsFile = parsed.own.text(u"to-config"_s)};
    if (address.isEmpty())
        address = parsed.address();
    if (option.parameter.completion == Names::Connectors || option.parameter.name == u"connect") {
        address.connect = parsed.own.text(u"connect"_s);
        address.onlyServices = true;
    }
    if (address.settingsFile.startsWith(u"~/"))
        address.settingsFile.replace(0, 1, QDir::homePath());
    return address;
}

models::Result<QStringList> namesOf(models::workbench::Workbench& workbench, Names kind,
                                    const models::workbench::ClusterAddress& address) {
    if (kind == Names::Connections)
        return workbench.clusterNames();
    const auto cluster = TRY(common::openCluster(workbench, address));
    if (kind == Names::Subjects)
        return TRY(TRY(cluster->backend<models::registry::SubjectClient>())->subjects(false)).names;
    QStringList names;
    if (kind == Names::Connectors) {
        auto context = cluster->context();
        const auto list = TRY(models::connect::readConnectors(context, address.connect));
        for (const auto& connector : list.connectors)
            names.append(connector.name);
        names.removeDuplicates();
        return names;
    }
    auto* admin = TRY(cluster->backend<models::wire::AdminClient>());
    if (kind == Names::Groups) {
        const auto groups = TRY(admin->groups());
        for (const auto& group : groups)
            names.append(group.id);
        return names;
    }
    const auto metadata = TRY(admin->metadata());
    if (kind == Names::Brokers)
        for (const auto& broker : metadata.brokers)
            names.append(QString::number(broker.id));
    else
        for (const auto& topic : metadata.topics)
            names.append(topic.name);
    return names;
}

/// The names that --connect takes: those of the given cluster, or else those of all clusters.
QStringList connectClusterNames(models::workbench::Workbench& workbench, models::workbench::ClusterAddress address) {
    address.onlyIdentity = true;
    QStringList names;
    for (const auto& name :
         address.namesKafka() ? QStringList{address.name} : workbench.clusterNames().value_or(QStringList())) {
        address.name = name;
        if (const auto cluster = workbench.open(address))
            for (const auto& each : models::connect::connectClustersOf((*cluster)->info().config))
                names.append(each.name);
    }
    names.removeDuplicates();
    return names;
}

/// `words` follow "samsa help".
QByteArrayList helpCandidates(const QByteArrayList& words) {
    QStringList before;
    for (const auto& word : words.first(words.size() - 1))
        before.append(QString::fromUtf8(word));
    QByteArrayList candidates;
    for (const auto& subject : helpSubjects(before))
        if (subject.toUtf8().startsWith(words.last()))
            candidates.append(subject.toUtf8());
    return candidates;
}

/// Returns whole words that begin with the last of `words`.
QByteArrayList candidatesFor(models::workbench::Workbench& workbench, const QByteArrayList& words) {
    if (words.size() < 3)
        return {};
    const QString command = QString::fromUtf8(words[1]);
    if (command == u"help")
        return helpCandidates(words.sliced(2));
    const auto* single = findCommand(command);
    const QString id = command + u' ' + QString::fromUtf8(words[2]);
    const auto* operation =
        single == nullptr && words.size() > 3 ? models::workbench::allOperations().find(id) : nullptr;
    Syntax syntax = operation != nullptr ? syntaxOf(*operation) : single != nullptr ? single->syntax() : Syntax();
    if (syntax.options.isEmpty()) // Another program runs the command.
        syntax.addClusterOptions();
    const Parsed parsed = parse(syntax, words.first(words.size() - 1).sliced(operation != nullptr ? 3 : 2));

    const QByteArray& typed = words.last();
    qsizetype nameStart = 0;
    const Option* option = parsed.awaitingValue;
    if (option == nullptr && typed.startsWith('-') && !parsed.optionsEnded) {
        nameStart = typed.indexOf('=') + 1;
        option = nameStart > 0 ? syntax.named(QString::fromUtf8(typed.left(nameStart - 1))) : nullptr;
    } else if (option == nullptr) {
        option = syntax.positional(parsed.positionalCount);
    }
    if (option == nullptr)
        return {};
    const Names kind = option->parameter.completion;
    if (kind == Names::Topics || kind == Names::Brokers) // These never contain a comma, and are often given as a list.
        nameStart = std::max(nameStart, typed.lastIndexOf(',') + 1);
    const bool isConnect = operation != nullptr && operation->needs.service && option->parameter.name == u"connect";
    const QStringList names = isConnect ? connectClusterNames(workbench, addressFor(*option, parsed))
                              : kind == Names::None
                                  ? option->parameter.choices
                                  : namesOf(workbench, kind, addressFor(*option, parsed)).value_or(QStringList());
    QByteArrayList candidates;
    for (const auto& name : names) {
        const QByteArray word = typed.left(nameStart) + name.toUtf8();
        // A name with control characters is left out, because the shell would print it as it is.
        if (word.startsWith(typed) && models::serdes::safeText(name) == name)
            candidates.append(word);
    }
    return candidates;
}

} // namespace

TypedLine splitLine(const QByteArray& line) {
    TypedLine typed{{QByteArray()}};
    bool isInWord = false;
    for (const char byte : line) {
        QByteArray& word = typed.words.last();
        if (std::exchange(typed.endsInBackslash, false)) {
            if (typed.openQuote == '"' && !QByteArrayView("$`\"\\").contains(byte))
                word += '\\';
            word += byte;
        } else if (typed.openQuote == 0 && (byte == ' ' || byte == '\t' || byte == '\n')) {
            if (std::exchange(isInWord, false))
                typed.words.append(QByteArray());
            continue;
        } else if (byte == '\\' && typed.openQuote != '\'') {
            typed.endsInBackslash = true;
        } else if (typed.openQuote == 0 && (byte == '\'' || byte == '"')) {
            typed.openQuote = byte;
        } else if (byte == typed.openQuote) {
            typed.openQuote = 0;
        } else {
            word += byte;
        }
        isInWord = true;
    }
    return typed;
}

QByteArray continuation(const TypedLine& line, const QByteArray& text) {
    QByteArray escaped;
    for (const char byte : text) {
        const bool isPlain = static_cast<unsigned char>(byte) >= 0x80 ||
                             QChar::isLetterOrNumber(static_cast<uchar>(byte)) ||
                             QByteArrayView("_-.,/%+").contains(byte);
        if (!isPlain && line.openQuote == 0)
            escaped += QByteArray("\\") + byte;
        else if (byte == line.openQuote || (line.openQuote == '"' && QByteArrayView("$`\\!").contains(byte)))
            escaped += line.openQuote + QByteArray("\\") + byte + line.openQuote; // Escaped outside the quotes.
        else
            escaped += byte;
    }
    return escaped;
}

int runCompletion(const QByteArrayList& words) {
    const platform::Descriptor output = platform::leaveTerminal();
    qputenv("SSH_ASKPASS_REQUIRE", "never");
    static std::mutex ending; // Whoever takes it ends the program.
    platform::startThread("deadline", [] {
        std::this_thread::sleep_for(std::chrono::seconds(kCompletionSeconds));
        ending.lock();
        platform::ProgramEnd::abandon(kOk);
    });

    const TypedLine line = splitLine(words.value(0));
    models::workbench::Workbench workbench(
        {.via = u"command line"_s, .vaultPassword = common::vaultPasswordFromFile, .interactive = false});
    const QByteArrayList candidates = candidatesFor(workbench, line.words);
    ending.lock(); // A list that was cut off could end in the middle of a name.
    for (const auto& candidate : candidates) {
        QByteArray text = candidate;
        if (words.size() > 1) {
            const QByteArray rest = continuation(line, candidate.sliced(line.words.last().size()));
            text = (line.endsInBackslash ? words[1].left(words[1].size() - 1) : words[1]) + rest;
        }
        platform::writeAll(output.get(), text.toStdString() + '\n');
    }
    platform::ProgramEnd::abandon(kOk); // The shell is waiting, and nothing needs to be saved.
}

} // namespace app::commands
