#include "ui/localcluster/start_cluster_dialog.h"

#include "ui/widgets/button.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/label.h"
#include "ui/widgets/number_box.h"

#include <QCheckBox>
#include <QFormLayout>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QRegularExpression>

namespace ui::localcluster {

using models::localcluster::Listener;
using models::localcluster::StartOptions;
using namespace Qt::StringLiterals;

namespace {

constexpr int kBrokersMax = 9;
constexpr int kBrokersDefault = 3;
constexpr int kLogDirectoriesMax = 4;
constexpr int kPortMin = 1024;
constexpr int kPortMax = 65500;

QStringList linesOf(const QPlainTextEdit* field) {
    QStringList lines;
    for (const auto& line : field->toPlainText().split(u'\n'))
        if (const QString words = line.simplified(); !words.isEmpty())
            lines.append(words);
    return lines;
}

} // namespace

/// The proposal may be the name of a connection, which can contain anything.
QString freeName(const QString& proposal, const QSet<QString>& taken) {
    static const QRegularExpression forbidden(u"[^A-Za-z0-9._-]+"_s), edges(u"^[.-]+|-+$"_s);
    QString stem = QString(proposal).replace(forbidden, u"-"_s).remove(edges).left(58);
    if (stem.isEmpty())
        stem = u"dev"_s;
    QString name = stem;
    for (int i = 2; taken.contains(name); ++i)
        name = u"%1-%2"_s.arg(stem).arg(i);
    return name;
}

QString nameProblem(const QString& name, const QSet<QString>& taken) {
    static const QRegularExpression allowed(u"^[A-Za-z0-9_][A-Za-z0-9._-]{0,63}$"_s);
    if (!name.isEmpty() && !allowed.match(name).hasMatch())
        return StartClusterDialog::tr("Use 1 to 64 letters, digits, “.”, “_” and “-”. Do not start with “.” or “-”.");
    return taken.contains(name)
               ? StartClusterDialog::tr("A cluster with this name already exists. Find it in the cluster switcher.")
               : QString();
}

StartClusterDialog::StartClusterDialog(const QSet<QString>& taken, const StartOptions& proposal, QWidget* near)
    : Dialog(tr("Start a local cluster"), tr("Starts real brokers on this computer, one process each."), near)
    , m_taken(taken) {
    StartOptions fresh = proposal;
    fresh.name = freeName(proposal.name, taken);
    make(fresh);
    m_name->setFocus();
    m_name->selectAll();
}

StartClusterDialog::StartClusterDialog(const StartOptions& now, bool runs, QWidget* near)
    : Dialog(tr("Settings of %1").arg(now.name),
             runs ? tr("Changing settings restarts the brokers. The data is kept.")
                  : tr("Changes apply at the next start. The data is kept."),
             near)
    , m_exists(true)
    , m_now(now) {
    make(now);
    showMore();
    m_settings->setFocus();
}

void StartClusterDialog::make(const StartOptions& now) {
    m_form = widgets::formLayout();
    const auto add = [this](const QString& label, auto* field) {
        field->setAccessibleName(label);
        m_form->addRow(label, field);
        return field;
    };
    m_name = add(tr("Name"), new QLineEdit(now.name, this));
    widgets::setMono(m_name);
    m_brokers = add(tr("Brokers"), new widgets::NumberBox(this));
    m_brokers->setRange(1, kBrokersMax);
    m_brokers->setValue(now.brokers.value_or(kBrokersDefault));
    m_port = add(tr("First port"), new widgets::NumberBox(this));
    m_port->setRange(kPortMin - 1, kPortMax);
    m_port->setSpecialValueText(tr("automatic"));
    m_port->setValue(now.firstPort.value_or(kPortMin - 1));
    m_port->setToolTip(tr("The other brokers use the next ports."));
    m_racks = add(tr("Racks"), new widgets::NumberBox(this));
    m_racks->setRange(0, kBrokersMax);
    m_racks->setSpecialValueText(tr("none"));
    m_racks->setToolTip(tr("Brokers are spread over rack-1, rack-2 and so on. Consumers that set client.rack read "
                           "from their own rack."));
    m_logDirectories = add(tr("Log directories"), new widgets::NumberBox(this));
    m_logDirectories->setRange(1, kLogDirectoriesMax);
    m_logDirectories->setToolTip(tr("Per broker. With more than one, you can move replicas between them."));
    const auto text = [&](const QString& label, const QString& example, const QString& tip) {
        auto* field = add(label, new QPlainTextEdit(this));
        field->setPlaceholderText(example);
        field->setToolTip(tip);
        field->setTabChangesFocus(true);
        field->setFixedHeight(theme::scaled(field, 62));
        widgets::setMono(field);
        connect(field, &QPlainTextEdit::textChanged, this, [this] { check(); });
        return field;
    };
    m_settings =
        text(tr("Broker settings"), u"num.partitions=12"_s, tr("One per line, as in Kafka's server.properties"));
    QStringList lines;
    for (const auto& [key, value] : now.settings)
        lines.append(key + u'=' + value);
    m_settings->setPlainText(lines.join(u'\n'));
    m_listen = text(tr("Also listen on"), u"172.17.0.1 host.docker.internal"_s,
                    tr("For containers and other machines. Each line has an address of this machine and the host name "
                       "that clients use. To admit this machine's other users, enter only 127.0.0.1."));
    lines.clear();
    for (const auto& [address, advertise] : now.listen.value_or(QList<Listener>()))
        lines.append(advertise.isEmpty() ? address : address + u' ' + advertise);
    m_listen->setPlainText(lines.join(u'\n'));
    m_open = new QCheckBox(tr("Allow without a password"), this);
    m_open->setToolTip(
        tr("Anyone who can reach these addresses can read, change and delete all data in this cluster."));
    m_form->addRow(QString(), m_open);
    m_kafka = add(tr("Kafka directory"), new QLineEdit(now.kafkaHome, this));
    m_kafka->setPlaceholderText(u"/opt/kafka"_s);
    m_kafka->setToolTip(tr("The folder with libs/. Empty: Samsa's own brokers."));
    widgets::setMono(m_kafka);
    m_secure = new QCheckBox(tr("Secure: TLS, users and ACLs"), this);
    m_secure->setToolTip(tr("The cluster gets its own CA, and the users admin and alice. Samsa logs in as admin."));
    m_secure->setChecked(now.secure);
    m_form->addRow(QString(), m_secure);
    m_registry = new QCheckBox(tr("Schema registry"), this);
    m_registry->setToolTip(tr("For Avro, Protobuf and JSON Schema, with Confluent's API."));
    m_registry->setChecked(now.registry.value_or(!m_exists));
    m_form->addRow(QString(), m_registry);
    m_keep = new QCheckBox(tr("Keep running when Samsa is closed"), this);
    m_form->addRow(QString(), m_keep);
    body()->addLayout(m_form);
    m_more = new widgets::Button(widgets::localAction(this, tr("More settings"), [this] { showMore(); }),
                                 theme::ButtonKind::Quiet, this);
    body()->addWidget(m_more, 0, Qt::AlignLeft);
    for (QWidget* later : std::initializer_list<QWidget*>{m_port, m_racks, m_logDirectories, m_listen, m_kafka, m_open})
        m_form->setRowVisible(later, false);
    m_problem = new widgets::PlainLabel({}, this, theme::Face::Small, theme::Ink::Bad);
    m_problem->setWordWrap(true);
    body()->addWidget(m_problem);
    addChoice(tr("Cancel"), theme::ButtonKind::Quiet, [this] { dismiss(); });
    m_do = addChoice(m_exists ? tr("Apply") : tr("Start cluster"), theme::ButtonKind::Primary, [this] {
        m_busy = true;
        setFooterText(m_exists ? tr("Applying…") : tr("Starting…"));
        check();
        emit requested(options());
    });
    if (m_exists) // decided when it was made
        for (QWidget* fixed : std::initializer_list<QWidget*>{m_name, m_brokers, m_secure, m_registry, m_keep})
            m_form->setRowVisible(fixed, false);
    connect(m_name, &QLineEdit::textChanged, this, [this] { check(); });
    connect(m_secure, &QCheckBox::toggled, this, [this] { check(); });
    check();
}

void StartClusterDialog::showMore() {
    m_more->hide();
    for (auto* fixed : {m_port, m_racks, m_logDirectories})
        m_form->setRowVisible(fixed, !m_exists);
    m_form->setRowVisible(m_kafka, !m_exists || !m_kafka->text().isEmpty());
    m_form->setRowVisible(m_listen, true);
    check();
    if (!m_exists)
        m_port->setFocus(Qt::TabFocusReason);
}

void StartClusterDialog::finish(const models::localcluster::Outcome& problem) {
    m_busy = false;
    if (!problem) {
        dismiss();
        return;
    }
    setFooterText(m_exists ? tr("Nothing was changed.") : tr("Nothing was created."));
    check();
    m_problem->setText(*problem);
}

bool StartClusterDialog::listensElsewhere() const {
    for (const auto& line : linesOf(m_listen))
        if (const QString address = line.section(u"://"_s, -1); // A listener's name may come first.
            line == u"127.0.0.1" || (!address.startsWith(u"localhost"_s) && !address.startsWith(u"127."_s)))
            return true;
    return false;
}

StartOptions StartClusterDialog::options() const {
    StartOptions options = m_now;
    options.name = m_name->text().trimmed();
    options.settings.clear();
    for (const auto& line : linesOf(m_settings))
        options.settings.append({line.section(u'=', 0, 0).trimmed(), line.section(u'=', 1).trimmed()});
    options.listen.emplace();
    for (const auto& line : linesOf(m_listen))
        options.listen->append({line.section(u' ', 0, 0), line.section(u' ', 1, 1)});
    options.withoutPassword = m_open->isChecked();
    options.kafkaHome = m_kafka->text().trimmed();
    if (m_exists)
        return options;
    options.brokers = m_brokers->value();
    options.racks = m_racks->value();
    options.logDirectories = m_logDirectories->value();
    if (m_port->value() >= kPortMin)
        options.firstPort = static_cast<quint16>(m_port->value());
    options.lease = !m_keep->isChecked();
    options.secure = m_secure->isChecked();
    options.registry = m_registry->isChecked();
    return options;
}

void StartClusterDialog::check() {
    if (!m_do)
        return;
    const QString name = m_name->text().trimmed();
    QString problem = nameProblem(name, m_taken);
    for (const auto& line : linesOf(m_settings))
        if (problem.isEmpty() && !line.contains(u'='))
            problem = tr("Enter one NAME=VALUE per line.");
    m_form->setRowVisible(m_open, listensElsewhere() && !m_secure->isChecked());
    m_problem->setText(problem);
    m_do->setEnabled(!m_busy && !name.isEmpty() && problem.isEmpty());
}

} // namespace ui::localcluster
