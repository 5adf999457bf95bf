#pragma once
// Puts fake_kubectl.cpp in the place of kubectl. A test that uses it links test_kubectl.
//
//     tests::FakeKubectl kubectl;
//     kubectl.addPod(u"broker-0"_s, {{u"app"_s, u"kafka"_s}});
//     kubectl.forward(u"broker-0"_s, 9092, broker.port());

#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QSaveFile>
#include <QStringList>
#include <QTemporaryDir>

namespace tests {

/// It is first in PATH while it lives. Changes apply to the calls that start afterwards.
class FakeKubectl {
public:
    /// The current context. Its namespace is "kafka", as is that of every object that names none.
    static inline const QString kContext = QStringLiteral("me@arn:aws:eks:eu-west-1:000000000000:cluster/test");

    FakeKubectl()
        : m_path(qgetenv("PATH")) {
        QFile::link(QStringLiteral(SAMSA_FAKE_KUBECTL), m_directory.filePath(QStringLiteral("kubectl")));
        qputenv("PATH", m_directory.path().toLocal8Bit() + ':' + m_path);
        qputenv("SAMSA_FAKE_KUBECTL_FOLDER", m_directory.path().toLocal8Bit());
        addContext(kContext);
    }
    ~FakeKubectl() { qputenv("PATH", m_path); }
    FakeKubectl(const FakeKubectl&) = delete;
    FakeKubectl& operator=(const FakeKubectl&) = delete;

    /// All contexts lead to the same objects. Routes share forwards by context, so give each test its own.
    void addContext(const QString& name) { append("contexts", name); }
    /// Makes a custom resource known. Without that, only those without a dot and "*.apps" exist.
    void install(const QString& resource) { append("installed", resource); }
    /// It replaces an object of the same name.
    void add(const QString& resource, QJsonObject object) {
        auto metadata = object[u"metadata"].toObject();
        metadata.insert(u"namespace", metadata.value(u"namespace").toString(QStringLiteral("kafka")));
        object.insert(u"metadata", metadata);
        install(resource);
        append("objects", QJsonArray{resource, object});
    }
    /// The JSON has single quotes in the place of double ones, so that it needs no escapes.
    void add(const QString& resource, const char* json) {
        const auto document = QJsonDocument::fromJson(QByteArray(json).replace('\'', '"'));
        if (!document.isObject())
            qFatal("This is not a JSON object: %s", json);
        add(resource, document.object());
    }
    void addPod(const QString& name, const QJsonObject& labels, bool isReady = true,
                const QString& phase = QStringLiteral("Running")) {
        const QJsonObject ready{{"type", "Ready"}, {"status", isReady ? "True" : "False"}};
        add(QStringLiteral("pods"),
            QJsonObject{{"metadata", QJsonObject{{"name", name}, {"labels", labels}}},
                        {"status", QJsonObject{{"phase", phase}, {"conditions", QJsonArray{ready}}}}});
    }
    /// A pod refuses connections to its other ports.
    void forward(const QString& pod, int port, int localPort) { append("ports", QJsonArray{pod, port, localPort}); }

    /// A call fails with these words if its arguments, joined by spaces, contain `part`.
    void failWhen(const QString& part, const QString& words) { append("failures", QJsonArray{part, words}); }
    /// Fails as the API server does when a role lacks the verb and resource of the call.
    void forbid(const QString& part) { failWhen(part, QStringLiteral("FORBID")); }
    /// Starts a login plug-in that never answers. calls() then ends with "PID plug-in".
    void hangWhen(const QString& part) { failWhen(part, QStringLiteral("HANG")); }

    /// "PID ARGUMENT ARGUMENT..." of each call so far that contains `part`.
    [[nodiscard]] QStringList calls(const QString& part = {}) const {
        QFile file(m_directory.filePath(QStringLiteral("calls")));
        return file.open(QIODevice::ReadOnly)
                   ? QString::fromUtf8(file.readAll()).split(u'\n', Qt::SkipEmptyParts).filter(part)
                   : QStringList();
    }

private:
    void append(const char* list, const QJsonValue& value) {
        m_state.insert(QLatin1String(list), m_state.value(QLatin1String(list)).toArray() + value);
        QSaveFile file(m_directory.filePath(QStringLiteral("state.json")));
        file.open(QIODevice::WriteOnly);
        file.write(QJsonDocument(m_state).toJson(QJsonDocument::Compact));
        file.commit();
    }

    QByteArray m_path;
    QTemporaryDir m_directory;
    QJsonObject m_state;
};

} // namespace tests
