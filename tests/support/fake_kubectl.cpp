// A stand-in for `kubectl config view`, `get` and `port-forward`. fake_kubectl.h writes what it knows. Its messages
// have the form of kubectl 1.34's, which tests/compatibility/ecosystem/kubernetes meets for real.

#include "tests/support/loopback.h"

#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QMap>
#include <QStringList>
#include <algorithm>
#include <cstdio>
#include <thread>
#include <unistd.h>

using namespace Qt::StringLiterals;

namespace {

QString pathOf(const QString& name) {
    return qEnvironmentVariable("SAMSA_FAKE_KUBECTL_FOLDER") + u'/' + name;
}

void noteCall(const QString& line) {
    QFile file(pathOf(u"calls"_s));
    file.open(QIODevice::Append);
    file.write(u"%1 %2\n"_s.arg(::getpid()).arg(line).toUtf8());
}

[[noreturn]] void quit(const QString& words) {
    std::fprintf(stderr, "%s\n", qUtf8Printable(words));
    ::_exit(1);
}

int print(const QJsonObject& object) {
    std::puts(QJsonDocument(object).toJson().constData());
    return 0;
}

void copyBytes(int from, int to) {
    char bytes[16384];
    for (ssize_t got = 0; (got = ::recv(from, bytes, sizeof bytes, 0)) > 0;)
        if (::send(to, bytes, static_cast<std::size_t>(got), MSG_NOSIGNAL) != got)
            break;
    ::shutdown(to, SHUT_WR);
}

struct Call {
    QJsonObject state;
    QStringList words; ///< Those that are not options.
    QMap<QString, QString> options;

    [[nodiscard]] QJsonArray listed(const char* name) const { return state[QLatin1String(name)].toArray(); }
    [[nodiscard]] QMap<QString, QJsonObject> objects(const QString& resource) const;
    [[nodiscard]] QJsonObject named(const QString& resource, const QString& name) const;
    void failAsTold(const QString& line) const;
    [[nodiscard]] int config() const;
    [[nodiscard]] int get() const;
    [[noreturn]] void portForward() const;
};

QMap<QString, QJsonObject> Call::objects(const QString& resource) const {
    QMap<QString, QJsonObject> found;
    const auto terms = options.value(u"--selector"_s).split(u',', Qt::SkipEmptyParts);
    for (const QJsonValue entry : listed("objects")) {
        const QJsonValue metadata = entry[1][u"metadata"];
        const auto matches = [&metadata](const QString& term) {
            return metadata[u"labels"][term.section(u'=', 0, 0)] == term.section(u'=', 1);
        };
        const QString key = metadata[u"namespace"].toString() + u'/' + metadata[u"name"].toString();
        if (entry[0] != resource)
            continue;
        found.remove(key);
        if ((options.contains(u"--all-namespaces"_s) || metadata[u"namespace"] == options.value(u"--namespace"_s)) &&
            std::ranges::all_of(terms, matches))
            found.insert(key, entry[1].toObject());
    }
    return found;
}

QJsonObject Call::named(const QString& resource, const QString& name) const {
    auto object = objects(resource).value(options.value(u"--namespace"_s) + u'/' + name);
    if (object.isEmpty())
        quit(u"Error from server (NotFound): %1 \"%2\" not found"_s.arg(resource, name));
    return object;
}

void Call::failAsTold(const QString& line) const {
    for (const QJsonValue failure : listed("failures")) {
        if (!line.contains(failure[0].toString()))
            continue;
        if (failure[1] == u"HANG"_s) {
            if (::fork() == 0)
                noteCall(u"plug-in"_s);
            ::alarm(120);
            for (;;)
                ::pause();
        }
        if (failure[1] != u"FORBID"_s)
            quit(failure[1].toString());
        const bool forwards = words[0] == u"port-forward";
        const QString resource = forwards ? u"pods/portforward"_s : words.value(1).section(u'.', 0, 0);
        const QString verb = forwards ? u"create"_s : words.size() > 2 ? u"get"_s : u"list"_s;
        quit(u"Error from server (Forbidden): %1 is forbidden: User \"me\" cannot %2 resource \"%1\""_s.arg(resource,
                                                                                                            verb));
    }
}

int Call::config() const {
    QJsonArray contexts;
    for (const QJsonValue name : listed("contexts"))
        contexts.append(
            QJsonObject{{"name", name}, {"context", QJsonObject{{"cluster", "test"}, {"namespace", "kafka"}}}});
    const QJsonObject cluster{{"name", "test"}, {"cluster", QJsonObject{{"server", "https://127.0.0.1:1"}}}};
    return print(
        {{"current-context", listed("contexts").at(0)}, {"contexts", contexts}, {"clusters", QJsonArray{cluster}}});
}

int Call::get() const {
    if (options.contains(u"--raw"_s))
        return print({{"kind", "APIVersions"}});
    const QString& resource = words[1];
    if (resource.contains(u'.') && !resource.endsWith(u".apps") && !listed("installed").contains(resource))
        quit(u"error: the server doesn't have a resource type \"%1\""_s.arg(resource.section(u'.', 0, 0)));
    if (words.size() > 2)
        return print(named(resource, words[2]));
    QJsonArray items;
    for (const auto& object : objects(resource))
        items.append(object);
    return print({{"kind", "List"}, {"items", items}});
}

void Call::portForward() const {
    const QString pod = words[1].section(u'/', 1);
    const int port = words[2].mid(1).toInt();
    const QJsonObject object = named(u"pods"_s, pod);
    if (const QString phase = object[u"status"][u"phase"].toString(); phase != u"Running")
        quit(u"error: unable to forward port because pod is not running. Current status="_s + phase);
    sockaddr_in target{};
    target.sin_family = AF_INET;
    target.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    for (const QJsonValue entry : listed("ports"))
        if (entry[0] == pod && entry[1] == port)
            target.sin_port = htons(static_cast<std::uint16_t>(entry[2].toInt()));
    const auto listener = tests::listenOnLoopback();
    std::printf("Forwarding from 127.0.0.1:%d -> %d\n", listener.port, port);
    for (;;) {
        std::fflush(stdout);
        const int client = ::accept(listener.fd, nullptr, nullptr);
        // The line is padded, so that a few connections fill a pipe that nobody reads.
        std::printf("Handling connection for %-16000d\n", listener.port);
        const int server = ::socket(AF_INET, SOCK_STREAM, 0);
        if (target.sin_port == 0 || ::connect(server, reinterpret_cast<sockaddr*>(&target), sizeof target) != 0)
            quit(u"E0101 12:00:00.000000 1 portforward.go:1] an error occurred forwarding %1 -> %2: connect: "
                 "connection refused\nerror: lost connection to pod"_s.arg(listener.port)
                     .arg(port));
        std::thread([client, server] {
            std::thread upward(copyBytes, client, server);
            copyBytes(server, client);
            upward.join();
            ::close(client);
            ::close(server);
        }).detach();
    }
}

} // namespace

int main(int count, char** arguments) {
    Call call;
    QFile state(pathOf(u"state.json"_s));
    state.open(QIODevice::ReadOnly);
    call.state = QJsonDocument::fromJson(state.readAll()).object();
    QStringList all;
    for (int i = 1; i < count; ++i) {
        const QString word = QString::fromUtf8(arguments[i]);
        all.append(word);
        if (word.startsWith(u'-'))
            call.options.insert(word.section(u'=', 0, 0), word.section(u'=', 1));
        else
            call.words.append(word);
    }
    noteCall(all.join(u' '));
    call.failAsTold(all.join(u' '));
    if (call.words.value(0) == u"config")
        return call.config();
    if (const QString context = call.options.value(u"--context"_s); !call.listed("contexts").contains(context))
        quit(u"Error in configuration: context was not found for specified context: "_s + context);
    if (call.words.value(0) == u"port-forward")
        call.portForward();
    return call.get();
}
