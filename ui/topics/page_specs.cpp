#include "ui/topics/page_specs.h"

#include "ui/shell/sidebar_health.h"
#include "ui/topics/compaction_page.h"
#include "ui/topics/topics_page.h"

namespace ui::topics {

using namespace Qt::StringLiterals;

QList<shell::PageSpec> pageSpecs(models::workbench::Services& services) {
    const auto count = [&services](const QString& cluster) {
        const auto* session = services.session(cluster);
        return session != nullptr ? shell::topicCount(*session) : QString();
    };
    const auto makeCompaction = [&services](shell::PageContext& context, auto* session, QWidget* parent) {
        const auto logDirectories = [&services, name = models::workbench::Services::localName(session->key())] {
            QMap<int, QStringList> directories;
            if (const auto local = services.local.cluster(name))
                for (const auto& node : local->nodes)
                    directories.insert(node.id, node.logDirectories);
            return directories;
        };
        return new CompactionPage(context, session, services.changes(session->key()), {&services.jobs, logDirectories},
                                  parent);
    };
    return {{.kind = u"topics"_s,
             .title = TopicsPage::tr("Topics"),
             .make = shell::clusterPage<TopicsPage>(services),
             .about = shell::kAboutTopic,
             .count = count,
             .commands = {{u"topics.create"_s, TopicsPage::tr("Create topic")},
                          {u"topics.setting"_s, TopicsPage::tr("Change a setting"), true},
                          {u"topics.partitions"_s, TopicsPage::tr("Add partitions"), true},
                          {u"topics.purgeAll"_s, TopicsPage::tr("Purge all messages"), true},
                          {u"topics.clone"_s, TopicsPage::tr("Clone topic"), true},
                          {u"topics.delete"_s, TopicsPage::tr("Delete topic"), true}}},
            {.kind = u"compaction"_s,
             .title = {},
             .make = shell::clusterPage(services, makeCompaction),
             .about = shell::kAboutTopic}};
}

} // namespace ui::topics
