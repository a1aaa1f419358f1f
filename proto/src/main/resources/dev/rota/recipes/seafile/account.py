"""Creates or removes the test account through the running server: python3 - create|remove ADDRESS"""
import os
import sys

from seaserv import ccnet_api

command, address = sys.argv[1:]
user = ccnet_api.get_emailuser(address)
if command == "remove":
    result = ccnet_api.remove_emailuser("DB", address) if user else None
elif user:
    result = ccnet_api.update_emailuser("DB", user.id, os.environ["ROTA_ACCOUNT_PASSWORD"], 0, 1)
else:
    result = ccnet_api.add_emailuser(address, os.environ["ROTA_ACCOUNT_PASSWORD"], 0, 1)
print("rota-result", {None: "absent", 0: "done"}.get(result, "refused"))
