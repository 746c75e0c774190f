# Settings of laureld. `laureld settings` lists them all. After a change: systemctl restart laurel
data-dir: /var/lib/laurel
# 0.0.0.0:8080 serves other machines. Give it a certificate then, or put a proxy with one in front.
http: 127.0.0.1:8080
# The dashboard and the command laurel.
admin: 127.0.0.1:8081
# The dashboard for customers, without the admin API.
#dashboard: 127.0.0.1:8082
#redis: 127.0.0.1:6379
#telemetry: 127.0.0.1:9464
# Continuous backup. The AWS variables and LAUREL_BACKUP_KEY go in /etc/laurel/environment.
#backup: s3://bucket/path
