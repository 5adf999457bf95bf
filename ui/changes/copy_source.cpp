#include "ui/changes/copy_source.h"

#include "models/applications/topic_source.h"
#include "models/base/task.h"
#include "models/changes/change_service.h"
#include "ui/shell/error_text.h"

namespace ui::changes {

using namespace Qt::StringLiterals;

namespace {

struct CopySource {
    Q_DECLARE_TR_FUNCTIONS(CopySource)
};

void copyTopicSource(shell::PageContext& context, models::changes::ChangeService* cluster, const QString& topic,
                     models::applications::SourceTool tool, QWidget* page) {
    if (const auto refusal = cluster->refusal())
        return context.notify({shell::whatFailed(*refusal), theme::Tone::Warn});
    context.notify({CopySource::tr("Reading the newest messages of %1…").arg(topic)});
    models::task::run(
        page,
        [query = cluster->queryContext(), topic, tool]() mutable {
            return models::applications::topicSource(query, topic, tool);
        },
        [&context, topic, tool](const models::Result<QString>& source) {
            if (!source)
                return context.notify({shell::whatFailed(source.error()), theme::Tone::Bad});
            context.copy(*source,
                         (tool == models::applications::SourceTool::Flink ? CopySource::tr("the Flink SQL for %1")
                                                                          : CopySource::tr("the Spark code for %1"))
                             .arg(topic));
        },
        models::task::Lane::Blocking);
}

} // namespace

QList<shell::Action*> addCopySourceActions(shell::PageContext& context, models::changes::ChangeService* cluster,
                                           const QString& kind, const std::function<QString()>& topic, QWidget* page) {
    using models::applications::SourceTool;
    const auto add = [&](const QString& id, const QString& text, const QString& explanation, SourceTool tool) {
        return context.actions().add(
            {.id = kind + u'.' + id,
             .text = text,
             .context = kind,
             .explanation = explanation,
             .run = [&context, cluster, topic, tool, page] { copyTopicSource(context, cluster, topic(), tool, page); }},
            page);
    };
    return {add(u"copyFlink"_s, CopySource::tr("Copy as Flink SQL"),
                CopySource::tr("Copy a table definition that reads this topic, without secrets"), SourceTool::Flink),
            add(u"copySpark"_s, CopySource::tr("Copy as Spark"),
                CopySource::tr("Copy PySpark code that reads this topic, without secrets"), SourceTool::Spark)};
}

} // namespace ui::changes
