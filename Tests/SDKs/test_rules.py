"""The rules of docs/reference/sdks.md, for each client."""

from credentials import InsecureHTTP
from levels_and_friends import Friends, LevelManagement
from results import Moderation
from rules import Endurance, NativeRules, Rules


class JavaScript(Endurance, Moderation):
    client = "javascript"


class Python(Endurance, Moderation, LevelManagement):
    client = "python"


class AsyncPython(Rules, Moderation, LevelManagement):
    client = "python_async"


class CSharp(NativeRules):
    client = "csharp"


class Unity(Rules, InsecureHTTP, Friends):
    client = "unity"


class Swift(NativeRules):
    client = "swift"


# Discovery would run them too, without a client.
del Endurance, Friends, InsecureHTTP, LevelManagement, Moderation, NativeRules, Rules
