class_name LaurelToken
extends RefCounted
## Creates player tokens on a dedicated server. The secret must not ship in a game.

const _Wire := preload("internal/wire.gd")


## An HS256 token. The secret is the key's material, in base64. Claims can add "lb", "iss" and "aud".
static func create(
	user: String, project: String, key_id: String, secret: String, seconds := 3600, claims := {}
) -> String:
	var expiry := int(Time.get_unix_time_from_system()) + seconds
	var payload := {"sub": user, "prj": project, "exp": expiry}.merged(claims)
	var signed := _part({"alg": "HS256", "kid": key_id}) + "." + _part(payload)
	var key := Marshalls.base64_to_raw(secret)
	var digest := Crypto.new().hmac_digest(HashingContext.HASH_SHA256, key, signed.to_utf8_buffer())
	return signed + "." + _base64_url(digest)


static func _part(json: Dictionary) -> String:
	return _base64_url(_Wire.stringify(json).to_utf8_buffer())


static func _base64_url(bytes: PackedByteArray) -> String:
	return Marshalls.raw_to_base64(bytes).rstrip("=").replace("+", "-").replace("/", "_")
