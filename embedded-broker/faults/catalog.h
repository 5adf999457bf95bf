#pragma once
// The verbs and options of faults, for help texts, completion and forms.

#include <string>
#include <vector>

namespace broker::faults {

struct VerbHelp {
    std::string name = {};                  ///< "lose-response"
    std::string usage = {};                 ///< "lose-response API". It leaves out the options.
    std::string help = {};                  ///< One or two sentences.
    std::vector<std::string> examples = {}; ///< Whole rules: "lose-response Produce --nth 3".
    std::vector<std::string> options = {};  ///< Names of the options that the verb takes, without the dashes.
};

struct OptionHelp {
    std::string name = {}; ///< Without the dashes: "client".
    bool takesValue = false;
    std::string value = {}; ///< What the help calls the value: "GLOB".
    std::string help = {};  ///< One sentence.
};

/// In the order of the enum Verb.
const std::vector<VerbHelp>& verbs();
const std::vector<OptionHelp>& options();

} // namespace broker::faults
