#include "ui/topics/page_specs.h"

#include "ui/shell/sidebar_health.h"
#include "ui/shell/topic_commands.h"
#include "ui/topics/activity_page.h"
#include "ui/topics/partitions_page.h"
#include "ui/topics/topic_settings_page.h"
#include "ui/topics/topic_sub_tabs.h"
#include "ui/topics/topics_page.h"

namespace ui::topics {

using namespace Qt::StringLiterals;

namespace {

shell::PageSpec topicSubTab(const QString& kind, const shell::PageSpec::Factory& make, const shell::SubTab& subTab,
                            const QString& keywords, const QString& linkText = {}) {
    return {.kind = kind,
            .title = {},
            .make = make,
            .about = shell::kAboutTopic,
            .requiresName = true,
            .icon = u"topic"_s,
            .subTab = subTab,
            .keywords = keywords,
            .topicLink = {linkText}};
}

} // namespace

shell::PageSpec withTopicCommands(shell::PageSpec spec, models::workbench::Services& services) {
    if (spec.subTab.family != shell::kTopicFamily || !spec.make)
        return spec;
    spec.make = [&services, make = spec.make, kind = spec.kind](shell::PageContext& context, const QString& cluster,
                                                                QWidget* parent) {
        shell::Page* page = make(context, cluster, parent);
        if (page != nullptr && shell::topicCommandsOf(page).isEmpty())
            addTopicCommands(page, kind, context, services.session(cluster), services.changes(cluster));
        return page;
    };
    return spec;
}

QList<shell::PageSpec> pageSpecs(models::workbench::Services& services) {
    const auto count = [&services](const QString& cluster) {
        const auto* session = services.session(cluster);
        return session != nullptr ? shell::topicCount(*session) : shell::PageCount();
    };
    const auto partitions = [&services](const QString& cluster, const QString& name) {
        const auto* session = services.session(cluster);
        const auto* topic = session != nullptr && session->topics() ? session->topics()->find(name) : nullptr;
        return topic == nullptr || topic->partitions.isEmpty() ? QString()
                                                               : models::format::count(topic->partitions.size());
    };
    const auto settings =
        shell::clusterPage(services, [&services](shell::PageContext& context, auto* session, QWidget* parent) {
            auto* changes = services.changes(session->key());
            CleanupTools tools{&services.jobs, services.masks(session->key())};
            if (const auto local = services.local.cluster(models::workbench::Services::localName(session->key()));
                local && local->engine == u"samsa") {
                tools.labChanges = changes;
                tools.localName = local->name;
            }
            return new TopicSettingsPage(context, session, changes, tools, parent);
        });
    return {{.kind = u"topics"_s,
             .title = TopicsPage::tr("Topics"),
             .make = shell::clusterPage<TopicsPage>(services),
             .count = count,
             .commands = {{u"topics.create"_s, TopicsPage::tr("Create topic"), false, u"new add"_s},
                          {u"topics.setting"_s, TopicsPage::tr("Change a setting"), true},
                          {u"topics.partitions"_s, TopicsPage::tr("Add partitions"), true},
                          {u"topics.purgeAll"_s, TopicsPage::tr("Purge all messages"), true, u"empty truncate"_s},
                          {u"topics.clone"_s, TopicsPage::tr("Clone topic"), true},
                          {u"topics.copyFlink"_s, TopicsPage::tr("Copy as Flink SQL"), true},
                          {u"topics.copySpark"_s, TopicsPage::tr("Copy as Spark"), true},
                          {u"topics.delete"_s, TopicsPage::tr("Delete topic"), true}},
             .icon = u"topic"_s},
            topicSubTab(u"activity"_s, shell::clusterPage<ActivityPage>(services),
                        {u"topic"_s, TopicsPage::tr("Activity"), 1},
                        u"consumers lag offset offsets readers throughput traffic skew"_s),
            topicSubTab(u"partitions"_s, shell::clusterPage<PartitionsPage>(services),
                        {u"topic"_s, TopicsPage::tr("Partitions"), 3, partitions}, u"replicas leader isr"_s),
            topicSubTab(u"topic-settings"_s, settings, {u"topic"_s, TopicsPage::tr("Settings"), 4},
                        u"compact compaction retention cleanup.policy ttl config"_s,
                        TopicsPage::tr("Cleanup and settings"))};
}

} // namespace ui::topics
