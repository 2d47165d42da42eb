-- Whom we trust stands in one ledger: the keys of devices too, each as long as the session it was registered in.
insert into platform.trusted_key (purpose, kid, holder_id, public_x, public_y, valid_from, valid_until)
  select 'sync.device', k.key_id, k.session_id, k.x, k.y, s.created_at, greatest(s.expires_at, s.created_at)
  from sync.device_key k join platform.session s on s.id = k.session_id;
drop table sync.device_key;
