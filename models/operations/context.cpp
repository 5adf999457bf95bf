#include "models/operations/context.h"

#include "models/operations/shell_text.h"

namespace models::operations {

using namespace Qt::StringLiterals;

QString Context::kafkaCommand(const char* tool, const QString& options) const {
    // Kafka's tools end with an OutOfMemoryError when they speak plain text to a TLS port.
    const QString settings = needsSettingsFile(m_cluster.config) ? u" --command-config client.properties"_s : QString();
    return u"%1 --bootstrap-server %2%3 %4"_s.arg(QLatin1String(tool), shellQuoted(m_cluster.config.bootstrapServers),
                                                  settings, options);
}

void Context::noteLeftOut(const QString& sentence) const {
    const std::scoped_lock lock(m_leftOut->mutex);
    if (!m_leftOut->sentences.contains(sentence))
        m_leftOut->sentences.append(sentence);
}

QStringList Context::leftOut() const {
    const std::scoped_lock lock(m_leftOut->mutex);
    return m_leftOut->sentences;
}

} // namespace models::operations
