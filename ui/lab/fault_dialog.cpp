#include "ui/lab/fault_dialog.h"

#include "models/operations/shell_text.h"
#include "models/session/cluster_session.h"
#include "ui/lab/rows.h"
#include "ui/lab/wording.h"
#include "ui/shell/pieces.h"
#include "ui/theme/icons.h"
#include "ui/widgets/button.h"
#include "ui/widgets/command_box.h"
#include "ui/widgets/flow_layout.h"
#include "ui/widgets/label.h"

#include <QAbstractItemView>
#include <QCheckBox>
#include <QComboBox>
#include <QCompleter>
#include <QKeyEvent>
#include <QLineEdit>
#include <QLocale>
#include <QRegularExpression>
#include <QStringListModel>

namespace ui::lab {

using namespace Qt::StringLiterals;

namespace {

constexpr int kFieldWidth = 160, kCompletionsMax = 20'000;

struct VerbForm {
    QString title;
    QStringList arguments; ///< The IDs of its fields, in the order of its words.
};

/// A verb that is missing here gets one field for all its arguments.
VerbForm formOf(const QString& verb) {
    const QHash<QString, VerbForm> forms{
        {u"cut"_s, {FaultDialog::tr("Cut a link"), {u"brokers"_s, u"peers"_s}}},
        {u"delay"_s, {FaultDialog::tr("Delay a link"), {u"duration"_s, u"brokers"_s, u"peers"_s}}},
        {u"bandwidth"_s, {FaultDialog::tr("Limit a link's speed"), {u"rate"_s, u"brokers"_s, u"peers"_s}}},
        {u"disconnect"_s, {FaultDialog::tr("Close connections"), {u"api"_s}}},
        {u"error"_s, {FaultDialog::tr("Answer with an error"), {u"api"_s, u"code"_s}}},
        {u"lose-response"_s, {FaultDialog::tr("Lose a response"), {u"api"_s}}},
        {u"hold"_s, {FaultDialog::tr("Hold a request"), {u"api"_s, u"duration"_s}}},
        {u"disk"_s, {FaultDialog::tr("Break a disk"), {u"broker"_s, u"disk"_s, u"duration"_s}}},
        {u"loading"_s, {FaultDialog::tr("Keep a coordinator loading"), {u"group"_s, u"duration"_s}}},
        {u"move-leader"_s, {FaultDialog::tr("Move a partition's leader"), {u"partition"_s}}},
        {u"move-coordinator"_s, {FaultDialog::tr("Move a group's coordinator"), {u"group"_s}}},
        {u"rebalance"_s, {FaultDialog::tr("Rebalance a group"), {u"group"_s}}},
        {u"evict"_s, {FaultDialog::tr("Evict a group's member"), {u"group"_s, u"member"_s}}},
        {u"fence"_s, {FaultDialog::tr("Fence a producer"), {u"transaction"_s}}},
        {u"expire-transaction"_s, {FaultDialog::tr("Expire a transaction"), {u"transaction"_s}}},
        {u"lose-unreplicated"_s, {FaultDialog::tr("Lose unreplicated messages"), {u"partition"_s}}},
        {u"kill"_s, {FaultDialog::tr("Kill a broker"), {u"broker"_s}}},
        {u"pause"_s, {FaultDialog::tr("Pause a broker"), {u"broker"_s}}},
        {u"restart"_s, {FaultDialog::tr("Restart a broker"), {u"broker"_s}}}};
    return forms.value(verb, {verb, {u"arguments"_s}});
}

/// The label and the placeholder.
std::pair<QString, QString> captionOf(const QString& id) {
    const QString any = FaultDialog::tr("any");
    const QHash<QString, std::pair<QString, QString>> captions{
        {u"api"_s, {FaultDialog::tr("Request"), {}}},
        {u"code"_s, {FaultDialog::tr("Error"), {}}},
        {u"broker"_s, {FaultDialog::tr("Broker"), {}}},
        {u"disk"_s, {FaultDialog::tr("Its disk"), {}}},
        {u"group"_s, {FaultDialog::tr("Group"), {}}},
        {u"member"_s, {FaultDialog::tr("Member"), {}}},
        {u"duration"_s, {FaultDialog::tr("Duration"), u"200ms"_s}},
        {u"rate"_s, {FaultDialog::tr("Speed"), u"1MB/s"_s}},
        {u"brokers"_s, {FaultDialog::tr("Between brokers"), u"1,2"_s}},
        {u"peers"_s, {FaultDialog::tr("And brokers"), FaultDialog::tr("all others")}},
        {u"partition"_s, {FaultDialog::tr("Topic and partition"), u"orders:0"_s}},
        {u"transaction"_s, {FaultDialog::tr("Transactional ID"), {}}},
        {u"arguments"_s, {FaultDialog::tr("Arguments"), {}}},
        {u"--to"_s, {FaultDialog::tr("To broker"), any}},
        {u"--client"_s, {FaultDialog::tr("Client ID"), any}},
        {u"--pid"_s, {FaultDialog::tr("Process"), any}},
        {u"--user"_s, {FaultDialog::tr("User"), any}},
        {u"--broker"_s, {FaultDialog::tr("At brokers"), any}},
        {u"--topic"_s, {FaultDialog::tr("Topic"), any}},
        {u"--partition"_s, {FaultDialog::tr("Partition"), any}},
        {u"--group"_s, {FaultDialog::tr("Of group"), any}},
        {u"--nth"_s, {FaultDialog::tr("At request number"), {}}},
        {u"--times"_s, {FaultDialog::tr("Number of hits"), FaultDialog::tr("no limit")}},
        {u"--chance"_s, {FaultDialog::tr("Chance"), FaultDialog::tr("always")}},
        {u"--seed"_s, {FaultDialog::tr("Seed"), {}}},
        {u"--for"_s, {FaultDialog::tr("Ends after"), FaultDialog::tr("healing")}},
        {u"--one-way"_s, {FaultDialog::tr("One way only"), {}}},
        {u"--after"_s, {FaultDialog::tr("After the request took effect"), {}}},
        {u"--unrealistic"_s, {FaultDialog::tr("Even if Kafka would not"), {}}}};
    return captions.value(id, {id, {}});
}

/// The engine's refusals name a command's options. The dialog names the fields that stand for them instead.
QString inTermsOfFields(const QString& refusal) {
    if (refusal.contains(u"cut --client"))
        return FaultDialog::tr("Choose the brokers or the client to cut off.");
    static const QRegularExpression option(uR"((?<![A-Za-z0-9._'-])--[a-z]+(?:-[a-z]+)*)"_s);
    QString text;
    qsizetype copied = 0;
    for (const auto& match : option.globalMatch(refusal)) {
        const QString id = match.captured();
        const QString label = id == u"--like-kafka" ? FaultDialog::tr("Behave like Kafka") : captionOf(id).first;
        text += refusal.sliced(copied, match.capturedStart() - copied) + QLocale().quoteString(label);
        copied = match.capturedEnd();
    }
    return text + refusal.sliced(copied);
}

/// A field that completes what is typed. Down and its arrow list all choices.
class CompletingLine : public QLineEdit {
public:
    CompletingLine(std::function<QStringList()> choices, bool hasChoices, QWidget* parent)
        : QLineEdit(parent)
        , m_choices(std::move(choices))
        , m_model(new QStringListModel(this)) {
        if (!hasChoices)
            return;
        auto* completer = new QCompleter(m_model, this);
        completer->setCaseSensitivity(Qt::CaseInsensitive);
        completer->setFilterMode(Qt::MatchContains);
        setCompleter(completer);
        QPalette colors = completer->popup()->palette();
        colors.setColor(QPalette::WindowText, theme::of(this).line2); // A plain frame has this color.
        completer->popup()->setPalette(colors);
        completer->popup()->setFrameStyle(QFrame::Box | QFrame::Plain);
        connect(completer, qOverload<const QString&>(&QCompleter::activated), this, &QLineEdit::textEdited);
        auto* list = addAction(theme::icon(u"chevron-down"_s), TrailingPosition);
        list->setText(FaultDialog::tr("Show the choices"));
        connect(list, &QAction::triggered, this, [this] { listAll(); });
    }

protected:
    void focusInEvent(QFocusEvent* event) override {
        if (event->reason() != Qt::PopupFocusReason)
            m_model->setStringList(m_choices());
        QLineEdit::focusInEvent(event);
    }
    void keyPressEvent(QKeyEvent* event) override {
        if (event->key() == Qt::Key_Down && completer() != nullptr && !completer()->popup()->isVisible())
            return listAll();
        QLineEdit::keyPressEvent(event);
    }

private:
    void listAll() {
        setFocus();
        completer()->setCompletionPrefix({});
        completer()->complete(
            QRect(0, 0, std::max(width(), completer()->popup()->sizeHintForColumn(0) + 32), height()));
    }

    std::function<QStringList()> m_choices;
    QStringListModel* m_model;
};

} // namespace

FaultDialog::FaultDialog(LabTools tools, QList<int> brokers, FaultTarget target, QWidget* parent)
    : LabForm(tr("Add fault"), tr("On %1. Samsa's own clients are never affected.").arg(tools.lab->cluster()), parent)
    , m_tools(std::move(tools))
    , m_brokers(std::move(brokers))
    , m_target(std::move(target))
    , m_verbs(m_tools.lab->content().verbs)
    , m_options(models::lab::faultOptions())
    , m_verb(new QComboBox(this))
    , m_help(new SpanLabel(this))
    , m_sentence(new SpanLabel(this)) {
    body()->setSpacing(10);
    m_verb->setAccessibleName(tr("Fault"));
    m_verbs.removeIf([](const auto& each) { return each.name == u"crash"; }); // Only tests have services.
    m_verb->setMaxVisibleItems(static_cast<int>(m_verbs.size()));
    for (const auto& each : std::as_const(m_verbs))
        m_verb->addItem(formOf(each.name).title, each.name);
    auto* top = new QHBoxLayout;
    top->setSpacing(12);
    top->addWidget(m_verb);
    top->addWidget(m_help, 1);
    body()->addLayout(top);

    const QStringList who{u"--client"_s, u"--pid"_s,       u"--user"_s, u"--broker"_s,
                          u"--topic"_s,  u"--partition"_s, u"--group"_s};
    const QStringList when{u"--for"_s, u"--times"_s, u"--nth"_s, u"--chance"_s, u"--seed"_s};
    QStringList what =
        u"api code broker disk group member duration rate brokers peers partition transaction arguments"_s.split(u' ');
    for (const auto& option : std::as_const(m_options))
        if (const QString id = u"--"_s + option.name; !who.contains(id) && !when.contains(id) && id != u"--like-kafka")
            what.append(id);
    addSection({}, what);
    addSection(tr("Only for"), who);
    addSection(tr("When"), when);
    m_more = widgets::localAction(this, {}, [this] {
        m_showsAll = !m_showsAll;
        showFields();
    });
    m_moreButton = (new widgets::Button(m_more, theme::ButtonKind::Normal, this))->small();
    body()->addWidget(m_moreButton, 0, Qt::AlignLeft);
    addLikeKafka();
    body()->addStretch(1);
    body()->addWidget(widgets::hairline(this));
    body()->addWidget(m_sentence);
    m_command = new widgets::CommandBox({}, this);
    // Four fields fit in a row, unless the window is too narrow for that.
    m_command->setMinimumWidth(
        std::min(theme::scaled(this, 4 * (kFieldWidth + theme::kGap)), window()->width() * 3 / 4));
    body()->addWidget(m_command);

    const bool isClient = !m_target.client.isEmpty() || m_target.pid > 0;
    const QString first = isClient || m_target.brokers.isEmpty() ? u"lose-response"_s
                          : m_brokers.size() > 1                 ? u"cut"_s
                                                                 : u"pause"_s;
    m_verb->setCurrentIndex(std::max(0, m_verb->findData(first)));
    connect(m_verb, &QComboBox::currentIndexChanged, this, &FaultDialog::chooseVerb);
    chooseVerb();
}

void FaultDialog::addSection(const QString& title, const QStringList& ids) {
    auto* section = new QWidget(this);
    auto* column = new QVBoxLayout(section);
    column->setContentsMargins({});
    column->setSpacing(2);
    if (!title.isEmpty())
        column->addWidget(new widgets::PlainLabel(title, section, theme::Face::SmallStrong));
    auto* flow = new widgets::FlowLayout(theme::kGap);
    column->addLayout(flow);
    for (const auto& id : ids) {
        m_fields.append(makeField(id, section));
        flow->addWidget(m_fields.last().cell);
    }
    body()->addWidget(section);
    m_sections.append(section);
}

void FaultDialog::addLikeKafka() {
    const QString explanation = tr("Brokers are as slow and strict as Kafka's, which exposes bugs in clients.");
    auto* cell = new QWidget(this);
    auto* flag = new QCheckBox(tr("Behave like Kafka"), cell);
    flag->setAccessibleDescription(explanation);
    auto* words = new widgets::PlainLabel(explanation, cell, theme::Face::Small, theme::Ink::Secondary);
    words->setWordWrap(true);
    auto* row = new QHBoxLayout(cell);
    row->setContentsMargins({});
    row->setSpacing(12);
    row->addWidget(flag);
    row->addWidget(words, 1);
    body()->addWidget(cell);
    connect(flag, &QCheckBox::toggled, this, &FaultDialog::check);
    m_fields.append({u"--like-kafka"_s, cell, nullptr, flag});
}

FaultDialog::Field FaultDialog::makeField(const QString& id, QWidget* section) {
    const auto [label, placeholder] = captionOf(id);
    const auto option = std::ranges::find(m_options, id.mid(2), &models::lab::FaultOption::name);
    const bool isOption = id.startsWith(u"--") && option != m_options.end();
    Field field{id, new QWidget(section), nullptr, nullptr};
    auto* column = new QVBoxLayout(field.cell);
    column->setContentsMargins({});
    column->setSpacing(2);
    if (isOption)
        field.cell->setToolTip(shell::plainToolTip(option->help));
    if (isOption && !option->takesValue) {
        field.flag = new QCheckBox(label, field.cell);
        column->setContentsMargins(0, 16, theme::kGap, 0);
        column->addWidget(field.flag);
        connect(field.flag, &QCheckBox::toggled, this, &FaultDialog::check);
        return field;
    }
    static const QStringList typed{u"--nth"_s, u"--times"_s, u"--seed"_s, u"--partition"_s, u"arguments"_s};
    field.line = new CompletingLine([this, id] { return completionsFor(id); }, !typed.contains(id), field.cell);
    field.line->setAccessibleName(label);
    field.line->setPlaceholderText(placeholder);
    const bool isLong = id == u"code" || id == u"partition" || id == u"transaction" || id == u"arguments";
    const int width = qRound(kFieldWidth * theme::of(this).textScale);
    field.line->setFixedWidth(isLong ? 2 * width + theme::kGap : width);
    column->addWidget(new widgets::PlainLabel(label, field.cell, theme::Face::Small, theme::Ink::Secondary));
    column->addWidget(field.line);
    connect(field.line, &QLineEdit::textEdited, this, [this, id] { m_edited.insert(id); });
    connect(field.line, &QLineEdit::textChanged, this, [this] {
        showFields();
        check();
    });
    return field;
}

const models::lab::Verb& FaultDialog::verb() const {
    return m_verbs.at(m_verb->currentIndex());
}

QString FaultDialog::valueOf(const QString& id) const {
    const auto field = std::ranges::find(m_fields, id, &Field::id);
    return field == m_fields.end() || field->line == nullptr ? QString() : field->line->text().trimmed();
}

bool FaultDialog::offers(const QString& id) const {
    if (id == u"--seed" && valueOf(u"--chance"_s).isEmpty())
        return false;
    if (id == u"duration" && verb().name == u"disk")
        return valueOf(u"disk"_s) == u"slow";
    return id.startsWith(u"--") ? verb().options.contains(id.sliced(2)) : formOf(verb().name).arguments.contains(id);
}

/// A field with a value counts, so that nothing hidden becomes a part of the fault.
bool FaultDialog::needs(const Field& field) const {
    static const QStringList usual{u"--for"_s, u"--to"_s, u"--like-kafka"_s};
    return !field.id.startsWith(u"--") || usual.contains(field.id) ||
           (field.id == u"--client" && !offers(u"brokers"_s)) || field.cell->isAncestorOf(focusWidget()) ||
           (field.flag != nullptr ? field.flag->isChecked() : !valueOf(field.id).isEmpty());
}

QString FaultDialog::suggestionFor(const QString& id) const {
    const QString& name = verb().name;
    const bool isClient = !m_target.client.isEmpty() || m_target.pid > 0;
    const bool betweenBrokers = offers(u"brokers"_s) && !isClient;
    if (id == u"brokers" || id == u"peers")
        return betweenBrokers ? Wording::brokerList(id == u"peers" ? m_target.peers : m_target.brokers, u","_s)
                              : QString();
    if (id == u"--broker")
        return betweenBrokers ? QString() : Wording::brokerList(m_target.brokers, u","_s);
    if (id == u"broker")
        return QString::number(m_target.brokers.value(0, m_brokers.value(0, 1)));
    if (id == u"--client")
        return m_target.client;
    if (id == u"--pid")
        return m_target.pid > 0 ? QString::number(m_target.pid) : QString();
    if (id == u"--times") // A producer whose every response is lost never gets past its first batch.
        return name == u"lose-response" ? u"1"_s : QString();
    if (id == u"duration")
        return name == u"delay" || name == u"disk" ? u"200ms"_s : u"5s"_s;
    if (id == u"api" || id == u"group") {
        const auto& clients = m_tools.lab->content().clients;
        const auto reader = std::ranges::find_if(clients, [this](const models::lab::Client& client) {
            return !m_target.client.isEmpty() && models::lab::matchesClientGlob(m_target.client, client.name) &&
                   !client.groups.isEmpty();
        });
        if (id == u"group")
            return reader != clients.end() ? reader->groups.first() : completionsFor(id).value(0);
        return name == u"disconnect" ? QString() : reader != clients.end() ? u"OffsetCommit"_s : u"Produce"_s;
    }
    return id.startsWith(u"--") ? QString() : completionsFor(id).value(0);
}

QStringList FaultDialog::completionsFor(const QString& id) const {
    static const QHash<QString, QString> fixed{
        {u"api"_s, u"Produce Fetch ListOffsets Metadata OffsetCommit OffsetFetch FindCoordinator JoinGroup SyncGroup "
                   "Heartbeat LeaveGroup ConsumerGroupHeartbeat InitProducerId AddPartitionsToTxn AddOffsetsToTxn "
                   "TxnOffsetCommit EndTxn CreateTopics"_s},
        {u"disk"_s, u"slow full fail"_s},
        {u"duration"_s, u"50ms 200ms 1s 5s 30s"_s},
        {u"rate"_s, u"1MB/s 100kB/s 10kB/s"_s},
        {u"--for"_s, u"10s 30s 1m 5m"_s},
        {u"--chance"_s, u"1% 2% 10% 50%"_s}};
    if (fixed.contains(id))
        return fixed[id].split(u' ');
    if (id == u"code")
        return models::lab::errorCodesOf(valueOf(u"api"_s));
    QStringList names;
    if (id.contains(u"broker") || id == u"peers" || id == u"--to")
        return Wording::brokerList(m_brokers).split(u", "_s);
    if (const auto& topics = m_tools.session->topics(); topics && id == u"--topic")
        return topics->names(false);
    if (const auto& topics = m_tools.session->topics(); topics && id == u"partition")
        for (const auto& topic : topics->topics)
            for (qsizetype i = 0; !topic.internal && i < topic.partitions.size() && names.size() < kCompletionsMax; ++i)
                names.append(topic.name + u':' + QString::number(topic.partitions[i].id));
    if (const auto& groups = m_tools.session->groups(); groups && id.endsWith(u"group"))
        for (const auto& group : groups->groups)
            names.append(group.id);
    for (const auto& client : m_tools.lab->content().clients) {
        if (id == u"--client" || (id == u"member" && client.groups.contains(valueOf(u"group"_s))))
            names.append(client.name);
        else if (id == u"--pid" && client.pid > 0)
            names.append(QString::number(client.pid));
        else if (id == u"--user")
            names.append(client.user);
        else if (id == u"transaction")
            names += client.transactionalIds;
    }
    names.removeAll(QString());
    names.removeDuplicates();
    return names;
}

void FaultDialog::chooseVerb() {
    m_help->setText(verb().help);
    for (const auto& field : std::as_const(m_fields)) {
        if (field.line == nullptr || m_edited.contains(field.id))
            continue;
        const QSignalBlocker quiet(field.line);
        field.line->setText(offers(field.id) ? suggestionFor(field.id) : QString());
    }
    showFields();
    check();
}

void FaultDialog::showFields() {
    bool hasMore = false;
    for (const auto& field : std::as_const(m_fields)) {
        field.cell->setVisible(offers(field.id) && (m_showsAll || needs(field)));
        hasMore = hasMore || (offers(field.id) && !needs(field));
    }
    m_more->setText(m_showsAll ? tr("Fewer options") : tr("More options"));
    m_moreButton->setVisible(hasMore);
    for (auto* section : std::as_const(m_sections))
        section->setVisible(std::ranges::any_of(m_fields, [section](const Field& field) {
            return field.cell->parentWidget() == section && !field.cell->isHidden();
        }));
}

QStringList FaultDialog::words() const {
    QStringList words{verb().name};
    for (const auto& id : formOf(verb().name).arguments) {
        const QString value = offers(id) ? valueOf(id) : QString();
        if (id == u"arguments")
            words += value.split(u' ', Qt::SkipEmptyParts);
        else if (!value.isEmpty())
            words.append(id == u"brokers" || id == u"peers" ? QString(value).remove(u' ') : value);
    }
    for (const auto& field : m_fields) {
        if (!field.id.startsWith(u"--") || !offers(field.id))
            continue;
        if (field.flag != nullptr && field.flag->isChecked())
            words.append(field.id);
        else if (const QString value = valueOf(field.id); !value.isEmpty())
            words << field.id << value;
    }
    return words;
}

void FaultDialog::showProblem(const QString& text) {
    m_sentence->setSpans({{text, theme::Face::Text, theme::Ink::Bad}});
    allowSubmit();
}

/// One check runs at a time. If the words have changed meanwhile, its answer is dropped and the next one starts.
void FaultDialog::check() {
    const QStringList now = words();
    m_command->setCommand(
        models::operations::shellLine(QStringList{u"samsa"_s, u"cluster"_s, u"fault"_s, m_tools.lab->cluster()} + now));
    if (m_checking || now == m_checked)
        return;
    m_checking = true;
    m_checked = now;
    m_tools.lab->ask(u"check-fault"_s, {{u"words"_s, QJsonArray::fromStringList(now)}}, this,
                     [this](const models::Result<QJsonObject>& answer) {
                         m_checking = false;
                         if (words() != m_checked)
                             return check();
                         if (!answer)
                             return m_sentence->setSpans(
                                 {{inTermsOfFields(answer.error().why), theme::Face::Text, theme::Ink::Bad}});
                         const auto fault = models::lab::Fault::fromJson(*answer);
                         m_sentence->setSpans({{fault.title + u". "_s, theme::Face::Strong},
                                               {fault.detail.isEmpty() ? QString() : fault.detail + u". "_s,
                                                theme::Face::Text, theme::Ink::Secondary},
                                               {fault.destroys ? tr("This loses data.") : QString(),
                                                theme::Face::Strong, theme::Ink::Bad}});
                     });
}

} // namespace ui::lab
