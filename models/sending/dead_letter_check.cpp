#include "models/sending/dead_letter_check.h"

#include "models/client/failure_headers.h"
#include "models/sending/text.h"

#include <algorithm>

namespace models::sending {

QString deadLetterWarning(const QList<client::Header>& headers, const QString& topic) {
    const auto namesTopic = [&topic](const client::Header& header) {
        return client::namesFailedTopic({header.name.constData(), static_cast<std::size_t>(header.name.size())}) &&
               header.value == topic.toUtf8();
    };
    if (std::ranges::none_of(headers, namesTopic))
        return {};
    return Text::
        tr("These messages include dead letters of %1. Sent this way, they keep their failure headers and stay open, "
           "so they may be sent a second time. To send them to their original topic, use samsa replay --to-original.")
            .arg(topic);
}

} // namespace models::sending
