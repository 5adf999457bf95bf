#include "models/changes/affected.h"

#include "models/changes/cluster_reads.h"
#include "models/changes/text.h"
#include "models/wire/admin_client.h"

namespace models::changes {

using namespace Qt::StringLiterals;

operations::Affected affectedGroup(operations::Context& context, const QString& group) {
    const auto described = context.once(u"changes/group:"_s + group, [&]() -> Result<client::GroupDescription> {
        return TRY(context.backend<wire::AdminClient>())->group(group);
    });
    const auto kind = operations::Affected::Kind::Group;
    if (!described || described->error)
        return {kind, group, Text::tr("Samsa could not find out whether it is running."), true};
    const auto members = static_cast<int>(described->members.size());
    return {kind, group,
            members == 0 ? Text::tr("It has no members.")
                         : Text::tr("It is running, with %n member(s).", nullptr, members),
            members > 0};
}

QList<operations::Affected> readersOf(operations::Context& context, const QString& topic) {
    QList<operations::Affected> readers;
    for (const auto& group : groupsOf(context, topic))
        readers.append(affectedGroup(context, group));
    return readers;
}

operations::ResultLink topicLink(const QString& topic) {
    return {.page = u"messages"_s, .name = topic, .text = Text::tr("Open topic")};
}

operations::ResultLink groupLink(const QString& group) {
    return {.page = u"groups"_s, .name = group, .text = Text::tr("Open group")};
}

} // namespace models::changes
