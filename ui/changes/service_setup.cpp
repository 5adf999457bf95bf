#include "ui/changes/service_setup.h"

#include "models/changes/change_service.h"
#include "models/connections/connection_form.h"
#include "models/connections/local_services.h"
#include "ui/changes/change_form.h"

#include <QLineEdit>

namespace ui::changes {

using namespace Qt::StringLiterals;

void openServiceSetup(shell::PageContext& context, ChangeFlow* flow, QWidget* parent) {
    namespace connections = models::connections;
    const auto cluster = flow->service()->target().info();
    if (!cluster.local) {
        if (auto* edit = context.actions().find(u"connection.edit"_s))
            edit->trigger();
        return;
    }
    auto urls = connections::serviceUrlsOf(cluster.config);
    const QString ksqlUrl = urls.take(connections::kKsqlUrlSetting);
    auto* form = new ChangeForm(ChangeForm::tr("Connect and ksqlDB for %1").arg(cluster.name),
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
    form->ask([connectLines, ksqlLine]() -> ChangeForm::Outcome {
        QStringList connectUrls;
        for (const auto& [name, line] : connectLines.asKeyValueRange())
            if (!line->text().trimmed().isEmpty())
                connectUrls.append(name + u'=' + line->text());
        return models::operations::Change(
            connections::SetLocalServices{TRY(connections::parseServiceUrls(connectUrls, ksqlLine->text()))});
    });
}

} // namespace ui::changes
