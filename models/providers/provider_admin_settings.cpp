#include "models/providers/provider_admin_settings.h"

#include "models/providers/provider_admin_rest.h"

namespace models::providers {

Result<QList<client::ConfigEntry>> TopicSettingsReader::read(const QString& topic) {
    std::unique_lock lock(m_mutex);
    if (m_cancelled)
        return fail(ErrorCode::Cancelled, topic, AdminText::tr("the connection was closed"));
    if (!m_admin)
        m_admin = std::dynamic_pointer_cast<RestAdmin>(openAdmin(m_config));
    const auto admin = m_admin;
    lock.unlock();
    if (!admin)
        return fail(ErrorCode::Unsupported, topic, AdminText::tr("the connection is not signed in to a provider"));
    return admin->topicSettings(topic);
}

void TopicSettingsReader::cancel() {
    const std::lock_guard lock(m_mutex);
    m_cancelled = true;
    if (m_admin)
        m_admin->cancel();
}

} // namespace models::providers
