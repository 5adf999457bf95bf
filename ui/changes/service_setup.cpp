#include "ui/changes/service_setup.h"

#include "models/changes/change_service.h"
#include "models/connections/connection_form.h"
#include "models/connections/local_services.h"
#include "models/prometheus/prometheus_settings.h"
#include "ui/changes/change_form.h"

#include <QLineEdit>

namespace ui::changes {

using namespace Qt::StringLiterals;

void openServiceSetup(shell::PageContext& context, ChangeFlow* flow, QWidget* parent) {
    namespace connections = models::connections;
    namespace prometheus = models::prometheus;
    const auto cluster = flow->service()->target().info();
    if (!cluster.local) {
        if (auto* edit = context.actions().find(u"connection.edit"_s))
            edit->trigger();
        return;
    }
    auto urls = connections::serviceUrlsOf(cluster.config);
    const QString ksqlUrl = urls.take(connections::kKsqlUrlSetting);
    const QString prometheusUrl = urls.take(prometheus::kUrlSetting);
    const QString selector = urls.take(prometheus::kSelectorSetting);
    auto* form = new ChangeForm(ChangeForm::tr("Services for %1").arg(cluster.name),
                                ChangeForm::tr("Enter the addresses of the servers that you run beside this cluster. "
                                               "To remove one, empty its field."),
                                flow, parent);
    QMap<QString, QLineEdit*> connectLines;
    for (const auto& [setting, url] : urls.asKeyValueRange()) {
        const QString name = setting.section(u'.', 1, 1);
        const QString label =
            urls.size() == 1 ? ChangeForm::tr("Kafka Connect") : ChangeForm::tr("Kafka Connect %1").arg(name);
        connectLines.insert(name, form->addLine(label, u"http://localhost:8083"_s, url));
    }
    if (connectLines.isEmpty())
        connectLines.insert(connections::kDefaultConnectName,
                            form->addLine(ChangeForm::tr("Kafka Connect"), u"http://localhost:8083"_s));
    auto* ksqlLine = form->addLine(ChangeForm::tr("ksqlDB"), u"http://localhost:8088"_s, ksqlUrl);
    auto* prometheusLine = form->addLine(ChangeForm::tr("Prometheus"), u"http://localhost:9090"_s, prometheusUrl);
    auto* selectorLine = form->addLine(ChangeForm::tr("Label selector"), uR"(job="kafka")"_s, selector);
    form->ask([connectLines, ksqlLine, prometheusLine, selectorLine]() -> ChangeForm::Outcome {
        QStringList connectUrls;
        for (const auto& [name, line] : connectLines.asKeyValueRange())
            if (!line->text().trimmed().isEmpty())
                connectUrls.append(name + u'=' + line->text());
        auto chosen = TRY(connections::parseServiceUrls(connectUrls, ksqlLine->text()));
        if (const QString url = prometheusLine->text().trimmed(); !url.isEmpty()) {
            chosen.insert(prometheus::kUrlSetting, url);
            if (const QString matchers = TRY(prometheus::parseSelector(selectorLine->text())); !matchers.isEmpty())
                chosen.insert(prometheus::kSelectorSetting, matchers);
        }
        TRY(connections::checkServiceUrls(chosen));
        return models::operations::Change(connections::SetLocalServices{chosen});
    });
}

} // namespace ui::changes
